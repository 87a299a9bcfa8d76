package reconcile

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestDebitOfAFailedPayoutStaysOpen(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.submit(bankRow{3, "bank", -17_00})
	s.give(domain.Actor{Role: domain.RoleProcessor}, march(3), domain.RecordFailed{Payout: no, Code: "CLOSED"})
	s.upload("bank", 500_00, bankRow{3, "转账", -17_00}, bankRow{20, "转账", -17_00})
	s.lists("possible_payout 1 select", "other_business 1 explain!")
	if c := s.line(possiblePayout).Candidates; len(c) != 1 || c[0].PayoutNo != no {
		t.Errorf("the candidates are %+v", c)
	}
}

func TestSecondDebitAmongOthersOfItsWording(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -15_00})
	s.upload("bank", 500_00, append(slices.Repeat([]bankRow{{9, "转账", -90_00}}, ordinaryRows), bankRow{2, "转账", -15_00}, bankRow{4, "转账", -15_00})...)
	s.must(s.accept(finance, s.suggestions()))
	s.lists("possible_payout 1 select")
}

func TestExplanationDoesNotFollowIntoAReturn(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -15_00})
	s.upload("bank", 500_00, s.paid[0], bankRow{9, "", 15_00}, bankRow{9, "", 59_00}, bankRow{9, "", -7_00})
	s.must(s.decide("explain", s.open(15_00, 59_00, -7_00)...))
	s.upload("bank", 500_00, s.paid[0], bankRow{9, "退汇", 15_00}, bankRow{9, "货款", 59_00}, bankRow{9, "退款", -7_00})
	s.lists("possible_return 1 return!")
}

func TestReturnIsNotAnothersRepayment(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -20_00}, bankRow{2, "bank", -15_00})
	s.give(ledgertest.Platform, march(8), domain.RecordRecovery{Payout: s.paid[0].text, Money: cny(15_00)})
	s.upload("bank", 500_00, append(s.paid, bankRow{8, "货款", 15_00}, bankRow{9, "退汇", 15_00})...)
	s.lists("possible_return 1 return!", "unnumbered_credit 1 pair")
}

func TestSaleIsNotTakenForATopUp(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.give(ledgertest.Platform, march(9), domain.CreditWallet{Money: cny(70_00), Reference: "t2"})
	s.upload("bank", 500_00, bankRow{9, "茶叶尾款", 70_00})
	s.lists("matching_entry 1 pair")
}

func TestBankThatDebitsTheNextDay(t *testing.T) {
	t.Parallel()
	var payouts, rows []bankRow
	for day := 27; day <= 31; day++ {
		payouts, rows = append(payouts, bankRow{day, "bank", -10_00}), append(rows, bankRow{day, "补偿", -10_00})
	}
	s := openShop(t, payouts...)
	rows[0] = bankRow{27, "货款", 59_00}
	s.upload("bank", 500_00, rows...)
	s.must(s.accept(finance, s.suggestions()))
	s.lists("outstanding_payout 1 upload")
	if got := s.line(outstandingPayout).Day; got != inMarch(31) {
		t.Errorf("the payout of %s is left", got)
	}
}

func TestPayoutsBeforeTheFirstStatementAreRemembered(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{-2, "bank", -15_00}, bankRow{-1, "bank", -12_00})
	s.upload("bank", 485_00, bankRow{1, "补偿", -12_00}, bankRow{2, "林梅", 15_00})
	s.lists("possible_return 1 assign", "possible_payout 1 select", "opening_balance 2 explain")
	s.must(s.assign(s.paid[0].text))
	s.must(s.decide("pair", s.line(possiblePayout).ID, s.line(openingBalance).ID))
	s.lists()
}

func TestDebitAmongNumberedPayoutsIsNotSure(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -15_00}, bankRow{3, "bank", -12_00})
	s.upload("bank", 500_00, s.paid[0], bankRow{3, "订单退款", -12_00})
	s.lists("unnumbered_payout 1 pair")
}

func TestSumOfAWeekendsPayoutsIsKeptApart(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{7, "bank", -8_00}, bankRow{8, "bank", -7_00})
	s.upload("bank", 500_00, bankRow{1, "货款", 59_00}, bankRow{9, "批量代发", -15_00})
	s.lists("outstanding_payout 1 upload", "outstanding_payout 1 upload", "possible_entry 1 select", "other_business 1 explain!")
}

func TestMoneySentBackKeepsItsLineInALongList(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -15_00})
	s.upload("bank", 500_00, append(slices.Repeat([]bankRow{{3, "来账", 15_00}}, linesPerSort), s.paid[0], bankRow{9, "退回", 15_00})...)
	s.lists(slices.Repeat([]string{"possible_return 1 assign"}, linesPerSort+1)...)
}

func TestBanksReturnLeadsALongList(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -7_00})
	s.upload("bank", 500_00, append(slices.Repeat([]bankRow{{3, "退回", 7_00}}, linesPerSort+1), s.paid[0], bankRow{9, "退汇", 15_00})...)
	if d := s.line(possibleReturn); d.Text != "退汇" || d.Step != stepAssign {
		t.Errorf("the first line is %+v", d)
	}
}

func TestDebitThatIncludesItsFee(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -10_00})
	s.give(finance, march(31), domain.AdjustWallet{Category: "fee", Money: cny(50), Reference: "f1"})
	s.upload("bank", 500_00, bankRow{2, "补偿", -10_50}, bankRow{2, "房租", -90_00})
	s.must(s.accept(finance, s.suggestions()))
	s.pairLines(outstandingPayout, outstandingEntry, possibleEntry)
	s.lists()
	s.has(489_50)
}

func TestReversalOfAnUnnumberedPayoutIsListed(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -15_00})
	s.upload("bank", 500_00, bankRow{2, "补偿", -15_00}, bankRow{3, "冲正 补偿", 15_00})
	s.lists("possible_return 1 return!", "unnumbered_payout 1 pair!")
}
