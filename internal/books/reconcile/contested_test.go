package reconcile

import (
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/wallet"
)

// assignedShop has four equal payouts, of which the last is after the credit that the first was given.
func assignedShop(t *testing.T) *shop {
	early := bankRow{18, "bank", -15_00}
	s := openShop(t, early, early, early, bankRow{25, "bank", -15_00})
	s.upload("bank", 500_00, append(s.paid, bankRow{20, "退汇", 15_00})...)
	s.must(s.assign(s.paid[0].text))
	return s
}

func (s *shop) providerLists(payout, day int) {
	line := domain.StatementLine{Reference: s.paid[payout].text, Money: cny(15_00), Outcome: domain.LineReturned, SettledAt: march(day)}
	s.give(finance, s.Clock.Now(), domain.ImportStatement{
		Statement: s.key(), Rail: "bank", From: march(day), To: march(day + 1), Currency: "CNY", Lines: []domain.StatementLine{line},
	})
}

func (s *shop) providerReports(payout int) {
	s.give(processor, s.Clock.Now(), domain.RecordReturned{Payout: s.paid[payout].text})
}

func (s *shop) recordReturn(payout int) {
	s.give(ledgertest.Platform, s.Clock.Now(), domain.RecordReturned{Payout: s.paid[payout].text, Evidence: "a call"})
}

func (s *shop) hasNoContest() {
	s.T.Helper()
	for _, d := range s.bank().Differences {
		if d.Kind == string(contestedCredit) {
			s.T.Errorf("a credit is contested: %+v", d)
		}
	}
}

func (s *shop) hasTask(want bool) {
	s.T.Helper()
	s.must(s.books.Reader.WaitForTail(s.ctx, wallet.Name))
	got, err := s.books.HasOpenReturn(s.ctx, s.files, "m1", "CNY", func() (BankQuery, error) { return endOfMarch, nil })
	if err != nil || got != want {
		s.T.Errorf("the task is open: %t, %v", got, err)
	}
}

func TestChosenReturnIsInDoubt(t *testing.T) {
	t.Parallel()
	for other, want := range map[int64]domain.Delivery{-15_00: domain.DeliveryCredited, -9_00: ""} {
		s := openShop(t, bankRow{3, "bank", -15_00}, bankRow{3, "bank", other})
		s.upload("bank", 500_00, append(s.paid, bankRow{6, "退汇", 15_00})...)
		s.must(s.assign(s.paid[0].text))
		if p := s.State("m1").Payouts[s.paid[0].text]; p.State != domain.Returned || p.Delivery != want {
			t.Errorf("beside a payout of %d: %s, %q", other, p.State, p.Delivery)
		}
	}
}

func TestProviderContestsAnAssignment(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		then      func(*shop)
		contested bool
	}{
		"in its statement":  {func(s *shop) { s.providerLists(1, 21) }, true},
		"in a report":       {func(s *shop) { s.providerReports(1) }, true},
		"a later return":    {func(s *shop) { s.providerLists(1, 30) }, false},
		"a later payout":    {func(s *shop) { s.providerReports(3) }, false},
		"both are listed":   {func(s *shop) { s.providerLists(0, 20); s.providerLists(1, 21) }, false},
		"both are reported": {func(s *shop) { s.providerReports(0); s.providerReports(1) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := assignedShop(t)
			s.hasTask(false)
			c.then(s)
			s.hasTask(c.contested)
			s.has(470_00)
			if c.contested {
				s.lists("contested_credit 1 reassign")
				s.must(s.accept(finance, Acceptance{IDs: []string{s.line(contestedCredit).ID}}))
				s.hasTask(false)
				s.has(455_00)
				if state := s.State("m1").Payouts[s.paid[0].text].State; state != domain.Paid {
					t.Errorf("the assigned payout is %s", state)
				}
			}
			s.lists()
		})
	}
}

func TestSecondCreditEndsAContest(t *testing.T) {
	t.Parallel()
	s := assignedShop(t)
	s.providerLists(1, 26)
	s.upload("bank", 500_00, append(s.paid, bankRow{20, "退汇", 15_00}, bankRow{26, "退汇", 15_00})...)
	s.lists("unnumbered_credit 1 pair!")
}

func TestOneReturnTakesOneOfTwoCredits(t *testing.T) {
	t.Parallel()
	s := assignedShop(t)
	s.upload("bank", 500_00, append(s.paid, bankRow{20, "退汇", 15_00}, bankRow{26, "退汇", 15_00})...)
	s.must(s.assign(s.paid[1].text))
	s.providerLists(2, 21)
	s.lists("contested_credit 1 reassign", "contested_credit 1 reassign")
	lines := s.bank().Differences
	s.rejects(s.accept(finance, Acceptance{IDs: []string{lines[0].ID, lines[1].ID}}), ErrNotItsPayout)
	s.must(s.accept(finance, Acceptance{IDs: []string{lines[1].ID}}))
	s.lists()
	s.has(470_00)
}

func TestAdministratorReassignsAReturnThatOneRecorded(t *testing.T) {
	t.Parallel()
	s := assignedShop(t)
	s.recordReturn(0)
	s.providerLists(1, 21)
	d := s.line(contestedCredit)
	err := s.accept(finance, Acceptance{IDs: []string{d.ID}})
	if !d.NeedsAdministrator || !errors.As(err, new(*workflow.Refused)) {
		t.Fatalf("%+v: %v", d, err)
	}
	s.must(s.accept(ledgertest.Platform, Acceptance{IDs: []string{d.ID}}))
	s.lists()
	s.has(455_00)
}

func TestContestBeforeTheDebitsArePaired(t *testing.T) {
	t.Parallel()
	debit := bankRow{18, "bank", -15_00}
	s := openShop(t, debit, debit)
	s.upload("bank", 500_00, debit, debit, bankRow{20, "退汇", 15_00})
	s.must(s.assign(s.paid[0].text))
	s.providerLists(1, 21)
	s.must(s.accept(finance, Acceptance{IDs: []string{s.line(contestedCredit).ID}}))
	s.must(s.accept(finance, s.suggestions()))
	s.lists()
	s.has(485_00)
}

func TestUndoReversesAReturnWhoseSenderIsRecorded(t *testing.T) {
	t.Parallel()
	s := assignedShop(t)
	s.give(ledgertest.Platform, s.Clock.Now(), domain.RecordRecovery{Payout: s.paid[0].text, Money: cny(15_00), RepaidBy: "provider"})
	s.must(s.decide(domain.ReconcileUndo, s.bank().Decisions[0].ID))
	s.has(440_00)
	s.lists("possible_return 1 assign")
}

func TestReturnWithAnOpenCreditContestsNothing(t *testing.T) {
	t.Parallel()
	s := assignedShop(t)
	s.providerReports(1)
	s.upload("bank", 500_00, append(s.paid, bankRow{20, "退汇", 15_00}, bankRow{26, "退汇", 15_00})...)
	s.hasNoContest()
	s.must(s.assign(s.paid[1].text))
	s.lists()
}

func TestContestGoesByTheBanksDate(t *testing.T) {
	t.Parallel()
	for bankDate, contested := range map[string]bool{"2026-03-20": true, "2026-03-03": false} {
		debit := bankRow{2, "bank", -15_00}
		s := openShop(t, debit, debit)
		s.upload("bank", 500_00, append(s.paid, bankRow{20, "退汇", 15_00})...)
		s.must(s.assign(s.paid[0].text))
		s.Clock.Advance(40 * 24 * time.Hour)
		s.hasTask(false)
		s.give(processor, s.Clock.Now(), domain.RecordReturned{Payout: s.paid[1].text, BankDate: bankDate})
		s.hasTask(contested)
	}
}

func TestReturnThatWasRecordedBeforeItsAssignmentIsContested(t *testing.T) {
	t.Parallel()
	debit := bankRow{18, "bank", -15_00}
	s := openShop(t, debit, debit)
	s.upload("bank", 500_00, append(s.paid, bankRow{20, "退汇", 15_00})...)
	s.recordReturn(0)
	s.must(s.assign(s.paid[0].text))
	s.providerLists(1, 21)
	s.lists("contested_credit 1 reassign")
}

func TestUndatedReturnWaitsForItsStatement(t *testing.T) {
	t.Parallel()
	s := assignedShop(t)
	s.Clock.Advance(40 * 24 * time.Hour)
	s.recordReturn(1)
	s.hasTask(false)
	s.Clock.Advance(15 * 24 * time.Hour)
	s.uploadFor("m1", s.Clock.Now().AddDate(0, 0, -2).Format(time.DateOnly), "bank", 500_00, append(s.paid, bankRow{20, "退汇", 15_00}))
	s.hasTask(true)
}

func TestReversedReturnIsNotContested(t *testing.T) {
	t.Parallel()
	s := assignedShop(t)
	s.give(ledgertest.Platform, s.Clock.Now(), domain.ReverseReturn{Payout: s.paid[0].text, Evidence: "the bank"})
	s.providerLists(1, 21)
	s.hasNoContest()
}
