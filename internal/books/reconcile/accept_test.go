package reconcile

import (
	"errors"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

const missing = domain.BreakMissingThere

// withoutNumbers has three payouts with fees, a sale, and the return of the payout of 15.00.
func withoutNumbers(t *testing.T) (*shop, []bankRow) {
	s := openShop(t, bankRow{2, "bank", -5_00}, bankRow{2, "bank", -5_00}, bankRow{3, "bank", -15_00})
	rows := []bankRow{{1, "货款", 59_00}, {9, "退汇", 15_00}}
	for _, p := range s.paid {
		rows = append(rows, bankRow{p.day, "补偿", p.minor}, bankRow{p.day, "收费", -10})
	}
	return s, rows
}

func TestMonthWithoutNumbersTakesOneStep(t *testing.T) {
	t.Parallel()
	s, rows := withoutNumbers(t)
	s.upload("bank", 8000_00, rows...)
	all := []string{"possible_return 1 return!", "unnumbered_payout 3 pair!", "payout_fee 3 book!", "opening_balance 2 explain!", "other_business 1 explain!"}
	s.has(475_00, missing, missing, missing)
	if c := s.line(possibleReturn).Candidates; len(c) != 1 || c[0].PayoutNo != s.paid[2].text || c[0].OrderNo == "" {
		t.Errorf("the return's candidates are %+v", c)
	}
	for range 2 {
		s.lists(all...)
		a, r := s.suggestions(), ledger.Request{Key: s.key(), Actor: finance}
		for range 2 { // a retry
			_, err := s.books.Accept(s.ctx, s.files, endOfMarch, r, a)
			s.must(err)
		}
		s.rejects(s.accept(finance, a), ErrNotOpen)
		s.lists()
		s.has(489_70)
		if p := s.State("m1").Payouts[s.paid[2].text]; p.State != domain.Returned || p.Delivery != "" || !s.bank().Reconciled {
			t.Errorf("not reconciled, or the payout is %s %s", p.State, p.Delivery)
		}
		decisions := s.bank().Decisions
		if len(decisions) != len(all) {
			t.Fatalf("%+v", decisions)
		}
		for _, d := range decisions {
			if d.Booked != (d.Amount.Amount == "0.30") {
				t.Errorf("%+v", d)
			}
			s.must(s.decide("undo", d.ID))
		}
		s.has(475_00)
	}
}

func TestPairingsFollowTheirFiles(t *testing.T) {
	t.Parallel()
	s, rows := withoutNumbers(t)
	first := s.upload("bank", 500_00, rows...)
	s.must(s.accept(finance, s.suggestions()))
	longer := s.upload("bank", 500_00, append(rows, bankRow{20, "货款", 1_00})...)
	s.has(489_70)
	s.must(s.decide("withdraw", longer))
	s.has(489_70)
	s.lists()
	s.must(s.decide("withdraw", first))
	s.has(474_70)
	s.upload("bank", 500_00, rows...)
	s.lists("possible_return 1 return!", "unnumbered_payout 3 pair!")
}

func TestFileWithNumbersRepeatsNothing(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{4, "bank", -15_00})
	first := s.upload("bank", 500_00, bankRow{4, "补偿", -15_00}, bankRow{9, "退汇", 15_00})
	s.must(s.accept(finance, s.suggestions()))
	s.upload("bank", 500_00, s.paid[0], s.paid[0].back(9))
	s.lists()
	s.must(s.decide("withdraw", first))
	s.has(500_00)
	s.lists()
}

func TestReturnBeforeItsDebitIsPaired(t *testing.T) {
	t.Parallel()
	s, rows := withoutNumbers(t)
	s.upload("bank", 500_00, rows...)
	s.must(s.accept(finance, Acceptance{IDs: []string{s.line(possibleReturn).ID}}))
	s.rejects(s.accept(finance, Acceptance{IDs: []string{s.line(unnumberedCredit).ID}, Payout: s.paid[2].text}), ErrNotItsPayout)
	s.must(s.accept(finance, s.suggestions()))
	s.lists()
	s.has(489_70)
}

func TestRecordedMoneyFindsItsCredit(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -20_00}, bankRow{3, "bank", -15_00})
	s.give(ledgertest.Platform, march(8), domain.RecordRecovery{Payout: s.paid[0].text, Money: cny(4_00)})
	s.give(domain.Actor{Role: domain.RoleProcessor}, march(9), domain.RecordReturned{Payout: s.paid[1].text})
	s.upload("bank", 500_00, bankRow{2, "补偿", -20_00}, bankRow{3, "补偿", -15_00}, bankRow{7, "林梅", 4_00}, bankRow{9, "退汇", 15_00}, bankRow{25, "货款", 4_00})
	s.lists("unnumbered_payout 2 pair!", "unnumbered_credit 1 pair!", "unnumbered_credit 1 pair!", "other_business 1 explain!")
	s.must(s.accept(finance, s.suggestions()))
	s.lists()
	s.has(484_00)
}

func TestPersonChoosesAmongEqualPayouts(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -15_00}, bankRow{3, "bank", -15_00}, bankRow{3, "bank", -14_99}, bankRow{11, "bank", -15_00})
	s.upload("bank", 500_00, append(s.paid, bankRow{9, "退回", 15_00})...)
	if c := s.line(possibleReturn).Candidates; len(c) != 2 || c[0].PayoutNo != s.paid[1].text {
		t.Errorf("the candidates are %+v", c)
	}
	for _, wrong := range []string{"", "P1", s.paid[2].text, s.paid[3].text} {
		s.rejects(s.assign(wrong), ErrNotItsPayout)
	}
	s.must(s.assign(s.paid[0].text))
	s.lists()
	if p := s.State("m1").Payouts[s.paid[0].text]; p.State != domain.Returned || p.Delivery != domain.DeliveryCredited {
		t.Errorf("a credit that the bank does not call a return leaves the payout %s %q", p.State, p.Delivery)
	}
}

func TestRepaymentsNeedAnAdministrator(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank" + lin, -20_00})
	s.upload("bank", 500_00, s.paid[0], bankRow{9, "退还" + lin, 4_00}, bankRow{12, "退还" + lin, 3_00})
	for range 2 {
		s.must(s.assign(s.paid[0].text))
		q := endOfMarch
		q.Role = domain.RoleFinance
		bank, err := s.books.ReconcileBank(s.ctx, s.files, q)
		s.must(err)
		if d := bank.Differences[len(bank.Differences)-1]; d.Step != stepRepayment || d.Suggested || !d.NeedsAdministrator {
			t.Errorf("finance sees %+v", d)
		}
		if _, refused := errors.AsType[*workflow.Refused](s.accept(finance, s.suggestions())); !refused {
			t.Error("finance recorded a repayment")
		}
		s.must(s.accept(ledgertest.Platform, s.suggestions()))
	}
	s.lists()
	s.has(487_00)
}

func TestPairingClosesItsBreak(t *testing.T) {
	t.Parallel()
	for name, rows := range map[string]func(a, b bankRow) []bankRow{
		"one debit for both":          func(_, _ bankRow) []bankRow { return []bankRow{{2, "代发", -11_00}} },
		"a second payment comes back": func(a, b bankRow) []bankRow { return []bankRow{a, a, b, {9, "退汇", 5_00}} },
		"the bank corrects a debit":   func(a, b bankRow) []bankRow { return []bankRow{{2, a.text, -7_00}, b, {3, "调账", 2_00}} },
	} {
		t.Run(name, func(t *testing.T) {
			s := openShop(t, bankRow{2, "bank", -5_00}, bankRow{2, "bank", -6_00})
			s.upload("bank", 500_00, rows(s.paid[0], s.paid[1])...)
			var ids []string
			for _, d := range s.bank().Differences {
				if d.Count > 0 && d.Kind != string(otherBusiness) {
					ids = append(ids, d.ID)
				}
			}
			s.must(s.decide("pair", ids...))
			s.lists()
			s.has(489_00)
		})
	}
}

func TestBreaksOfEarlierPairingsCloseAtOnce(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -5_00}, bankRow{2, "bank", -6_00})
	s.upload("bank", 500_00, bankRow{2, "代发", -11_00})
	s.Give("", s.key(), finance, s.Clock.Now(), domain.DecideReconciliation{Action: "pair", Items: s.open(5_00, 6_00, -11_00)})
	s.lists("unnumbered_payout 2 close!")
	s.must(s.accept(finance, s.suggestions()))
	s.has(489_00)
}

func TestDifferenceOfAClosedBreakIsBooked(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -20_00}, bankRow{3, "bank", -9_00})
	s.upload("bank", 500_00, bankRow{2, s.paid[0].text, -21_00}, s.paid[1], bankRow{9, s.paid[1].text, 8_00})
	s.lists("break 1 settle", "break 1 record")
	s.rejects(s.book("fee", 1_00, "its break would book it again", s.open(-1_00)...), ErrWrongKind)
	s.rejects(s.accept(finance, Acceptance{IDs: []string{s.line(openBreak).ID}}), ErrNoStep)
	for id := range s.State("m1").Breaks {
		s.give(finance, s.Clock.Now(), domain.CloseBreak{Break: id, Resolution: domain.ResolvedWrittenOff})
	}
	s.lists("payout_difference 1 book", "payout_difference 1 record")
	s.must(s.accept(finance, Acceptance{IDs: []string{s.line(payoutDifference).ID}}))
	s.lists("payout_difference 1 record")
	s.has(470_00)
}

func TestAnyNumberOfFeesIsOneEntry(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, slices.Repeat([]bankRow{{3, "收费 转账", -1}}, 2*domain.MaxDecidedItems+500)...)
	s.must(s.accept(finance, s.suggestions()))
	s.lists()
	s.has(455_00)
	s.must(s.decide("undo", s.bank().Decisions[0].ID))
	s.has(500_00)
	s.must(s.book("fee", 45_00, "by hand", s.line(unbookedFee).ID))
	s.lists()
}

func TestReplacedRowKeepsItsReturn(t *testing.T) {
	t.Parallel()
	s, rows := withoutNumbers(t)
	unrelated := s.upload("bank", 500_00, rows[0])
	s.upload("bank", 500_00, rows...)
	s.must(s.accept(finance, s.suggestions()))
	wrong := s.upload("bank", 7_00, bankRow{1, "货款", 1_00}, bankRow{31, "货款", 1_00})
	s.must(s.decide("withdraw", unrelated))
	s.must(s.decide("withdraw", wrong))
	s.has(489_70)
	s.lists()
}

func TestChargesOfAReturnAreBookedAfterItsBreakWasClosed(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -20_00})
	s.upload("bank", 500_00, s.paid[0], bankRow{9, s.paid[0].text, 18_00})
	s.give(domain.Actor{Role: domain.RoleProcessor}, march(9), domain.RecordReturned{Payout: s.paid[0].text})
	s.give(finance, s.Clock.Now(), domain.CloseBreak{Break: s.line(openBreak).Break.Break, Resolution: domain.ResolvedWrittenOff})
	s.must(s.book("fee", 2_00, "charges", s.line(payoutDifference).ID))
	s.lists()
}

func TestOnlyAnAdministratorIsOfferedAnUnlimitedSurplus(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, bankRow{9, "P2A8MC0BSESEND9Y3GAN0", 18_00})
	for role, offered := range map[domain.Role]bool{domain.RolePlatform: true, domain.RoleFinance: false} {
		q := endOfMarch
		q.Role = role
		bank, err := s.books.ReconcileBank(s.ctx, s.files, q)
		s.must(err)
		if d := bank.Differences[0]; (d.Break.Settlement != nil) != offered || d.NeedsAdministrator == offered {
			t.Errorf("%s sees %+v", role, d)
		}
	}
}

func TestSecondEqualInstalmentIsRecordedOnItsPayout(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank" + lin, -20_00})
	s.upload("bank", 500_00, s.paid[0], bankRow{6, "退还" + lin, 5_00}, bankRow{9, "退还" + lin, 5_00})
	s.must(s.assign(s.paid[0].text))
	s.must(s.accept(ledgertest.Platform, s.suggestions()))
	s.must(s.assign(s.paid[0].text))
	s.lists("possible_return 1 record")
	s.give(ledgertest.Platform, s.Clock.Now(), domain.RecordRecovery{Payout: s.line(possibleReturn).PayoutNo, Money: cny(5_00)})
	s.lists()
	s.has(490_00)
}

func TestAssignedReturnOnlyWaitsForItsDebit(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{5, "bank", -15_00}, bankRow{6, "bank", -15_00})
	s.upload("bank", 500_00, bankRow{5, "补偿", -15_00}, bankRow{6, "补偿", -15_00}, bankRow{9, "退汇", 15_00})
	s.must(s.assign(s.paid[0].text))
	s.lists("unnumbered_payout 2 pair!", "unnumbered_credit 1 investigate")
	if d := s.line(unnumberedCredit); d.PayoutNo != s.paid[0].text || len(d.Candidates) > 0 {
		t.Errorf("%+v", d)
	}
	s.must(s.accept(finance, s.suggestions()))
	s.lists()
}
