package reconcile

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestFailedPayoutIsACandidate(t *testing.T) {
	t.Parallel()
	for _, debited := range []bool{true, false} {
		s := openShop(t, bankRow{27, "bank", -15_00})
		no := s.submit(bankRow{29, "bank", -15_00})
		s.give(processor, march(29), domain.RecordFailed{Payout: no, Code: "CLOSED"})
		rows := []bankRow{s.paid[0], {29, "退汇", 15_00}}
		if debited { // so the import books it as paid, in April
			rows = append(rows, bankRow{29, no, -15_00})
		}
		s.upload("bank", 500_00, rows...)
		d := s.line(possibleReturn)
		if c := d.Candidates; d.Suggested || len(c) != 2 || c[0].PayoutNo != no || c[0].Day != inMarch(29) || c[0].Unpaid == debited {
			t.Fatalf("debited %t: %+v", debited, d)
		}
		if debited {
			s.must(s.assign(no))
			s.lists()
			s.has(485_00)
		}
	}
}

func TestReturnMayBeALargerPayoutLessCharges(t *testing.T) {
	t.Parallel()
	for row, step := range map[bankRow]string{
		{4, "退汇", 8_00}:         "return!",
		{4, "退汇 已扣手续费2元", 8_00}: "assign",
		{4, "批量代发退汇", 8_00}:     "assign",
		{19, "退汇", 8_00}:        "return!",
		{25, "退汇", 8_00}:        "assign",
	} {
		s := openShop(t, bankRow{3, "bank", -8_00}, bankRow{3, "bank", -10_00}, bankRow{24, "bank", -10_00})
		s.upload("bank", 500_00, append(s.paid, row)...)
		s.lists("possible_return 1 " + step)
	}
}

func TestReturnMayBeOfMoneyThatIsBookedAsBack(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		minor int64
		back  func(payout string) domain.Command
	}{
		"a larger return": {10_00, func(no string) domain.Command { return domain.RecordReturned{Payout: no, Evidence: "a call"} }},
		"a repayment": {8_00, func(no string) domain.Command {
			return domain.RecordRecovery{Payout: no, Money: cny(3_00), RepaidBy: "staff"}
		}},
	} {
		s := openShop(t, bankRow{3, "bank", -c.minor}, bankRow{3, "bank", -8_00})
		s.give(ledgertest.Platform, march(5), c.back(s.paid[0].text))
		s.upload("bank", 500_00, append(s.paid, bankRow{6, "退汇", 8_00})...)
		if d := s.line(possibleReturn); d.Step != "assign" {
			t.Errorf("after %s: %+v", name, d)
		}
	}
}

func TestReturnOfABookedOverpaymentIsNotSuggested(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -15_00})
	s.upload("bank", 500_00, s.paid[0], s.paid[0], bankRow{5, "退汇", 15_00})
	s.give(finance, s.Clock.Now(), domain.AdjustWallet{Category: "overpayment", Money: cny(15_00), Reference: s.line(openBreak).Break.Break, Settles: true})
	s.lists("possible_return 1 assign")
}

func TestReturnMayBeOfAnOldPayout(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{-5, "bank", -11_00}, bankRow{28, "bank", -11_00})
	s.upload("bank", 489_00, s.paid[1], bankRow{30, "退汇", 11_00})
	d := s.line(possibleReturn)
	if d.Suggested || len(d.Candidates) != 2 {
		t.Errorf("suggested: %t, with the candidates %+v", d.Suggested, d.Candidates)
	}
}

func TestCandidatesFollowReturnDays(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		returnDays, firstPaid, candidates int
		suggested                         bool
	}{
		{0, -200, 1, true},
		{365, -200, 2, false},
		{10, -200, 1, true},
		{9, -200, 1, false},
		{10, -60, 2, false},
	} {
		s := openShopUnder(t, domain.Policy{ReturnDays: c.returnDays}, bankRow{c.firstPaid, "bank", -11_00}, bankRow{20, "bank", -11_00})
		s.upload("bank", 489_00, s.paid[1], bankRow{30, "退汇", 11_00})
		d := s.line(possibleReturn)
		if d.Suggested != c.suggested || len(d.Candidates) != c.candidates {
			t.Errorf("%+v: suggested: %t, with the candidates %+v", c, d.Suggested, d.Candidates)
		}
	}
}

func TestLaterReturnDoesNotTakeAnothersCredit(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		other          int64
		paid           int
		bankDate, want string
		candidates     int
	}{
		"paid after the credit":  {-10_00, 30, "", "possible_return 1 assign", 1},
		"both fit":               {-10_00, 4, "", "possible_return 1 assign", 2},
		"the bank's date agrees": {-10_00, 4, inMarch(5), "unnumbered_credit 1 pair!", 0},
		"nothing else fits":      {-7_00, 4, "", "unnumbered_credit 1 pair!", 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := openShop(t, bankRow{3, "bank", c.other}, bankRow{c.paid, "bank", -10_00})
			s.give(processor, march(33), domain.RecordReturned{Payout: s.paid[1].text, BankDate: c.bankDate})
			s.upload("bank", 500_00, append(s.paid, bankRow{5, "退汇", 10_00})...)
			s.lists(c.want)
			found := s.bank().Differences[0].Candidates
			if len(found) != c.candidates {
				t.Fatalf("candidates: %+v", found)
			}
			if len(found) == 2 {
				s.must(s.assign(found[0].PayoutNo))
				s.lists()
				s.has(490_00)
			}
		})
	}
}

func TestOtherMoneyComesBackToo(t *testing.T) {
	t.Parallel()
	for credit, debit := range map[string]bankRow{"冲正": {3, "收费", -2_00}, "退汇 订单退款": {3, "批量退款", -90_00}} {
		s := openShop(t, bankRow{3, "bank", -2_00})
		s.upload("bank", 500_00, s.paid[0], debit, bankRow{5, credit, 2_00})
		if s.line(possibleReturn).Suggested {
			t.Errorf("%s is suggested as the payout's return", credit)
		}
	}
}

func TestBookedMoneyWithoutItsCreditIsACandidate(t *testing.T) {
	t.Parallel()
	for _, inOpening := range []bool{true, false} {
		s := openShop(t, bankRow{-3, "bank", -17_00}, bankRow{-3, "bank", -17_00})
		no := s.paid[0].text
		if inOpening {
			s.give(processor, march(0), domain.RecordReturned{Payout: no})
		} else {
			s.give(ledgertest.Platform, march(2), domain.RecordRecovery{Payout: no, Money: cny(17_00), RepaidBy: "provider"})
		}
		s.upload("bank", 466_00, bankRow{1, "退汇", 17_00})
		if d := s.line(possibleReturn); d.Suggested || len(d.Candidates) != 2 || d.Candidates[0].PayoutNo != no {
			t.Errorf("in the opening balance: %t: %+v", inOpening, d)
		}
	}
}

func TestUnrelatedCreditIsNotSuggestedForBookedMoney(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -9_00}, bankRow{3, "bank", -20_00})
	s.give(ledgertest.Platform, march(20), domain.RecordRecovery{Payout: s.paid[1].text, Money: cny(5_00)})
	s.give(processor, march(28), domain.RecordReturned{Payout: s.paid[0].text})
	s.upload("bank", 500_00, append(s.paid, bankRow{5, "汇款退回", 5_00}, bankRow{19, "汇款退回 户名不符", 5_00}, bankRow{25, "转账 王芳", 9_00})...)
	if ids := s.suggestions().IDs; len(ids) > 0 {
		t.Errorf("%+v", s.bank().Differences)
	}
}
