package raildispatch

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

func TestOnlyTheFirstAttemptPaysWithoutQuery(t *testing.T) {
	f := newFixture(t)
	f.expect(f.first(), "pay RecordPaid done", isPaid)
	f.expect(f.retry(), "query RecordPaid done", isPaid)
	f.expect(f.retry(), "query pay RecordPaid done", isMissing, isPaid)
	restarted := f.first()
	restarted.Fresh = false
	f.expect(restarted, "query RecordUnknown again", errDown)
}

func TestOrderIsRepeatedOnlyOnRequest(t *testing.T) {
	f := newFixture(t)
	repeat := rails.Result{State: rails.Pending, Repeat: true}
	f.expect(f.retry(), "query again", isPending)
	f.expect(f.retry(), "query RecordPaid done", rails.Result{State: rails.Paid, Repeat: true})
	f.expect(f.retry(), "query pay RecordPaid done", repeat, isPaid)
	f.expect(f.retry(), "query pay again", repeat, errDown)
	f.expect(f.retry(), "query pay !BAD_NAME again", repeat, errName)
	f.expect(f.retry(), "query pay RecordMismatch !OTHER_AMOUNT again", repeat, rails.Result{State: rails.Paid, Money: domain.Money{Minor: 501, Currency: "CNY"}})
}

func TestRejectionFailsOnlyAnUnsentOrder(t *testing.T) {
	const (
		fails = "query pay query RecordFailed BAD_NAME done"
		stays = "query pay RecordUnknown !BAD_NAME again"
	)
	f := newFixture(t)
	f.expect(f.first(), "pay query RecordPaid done", errName, isPaid)
	f.expect(f.first(), "pay again", rails.ErrNotBegun)
	f.expect(f.retry(), fails, isMissing, errName, isMissing)

	// A call that was not made does not undo a lost one.
	f = newFixture(t)
	f.expect(f.first(), "pay RecordUnknown again", errDown)
	f.expect(f.retry(), "query pay again", isMissing, rails.ErrNotBegun)
	f.expect(f.retry(), stays, isMissing, errName)

	// The provider once reported the transfer.
	f = newFixture(t)
	f.expect(f.first(), "pay query again", errName, isPending)
	f.expect(f.retry(), stays, isMissing, errName)

	f = newFixture(t)
	gate := rails.ErrNotBegun
	f.BeforePay = func(context.Context, eventstore.Position) error { return gate }
	f.expect(f.first(), "again")
	gate = nil
	f.expect(f.retry(), fails, isMissing, errName, isMissing)
}

type erasedAtMerchant struct{ onePayee }

func (erasedAtMerchant) At(string) Payees { return onePayee{err: ErrForgotten} }

func TestAccountOfAPayment(t *testing.T) {
	for name, c := range map[string]struct {
		payees       Payees
		payee        string
		first, retry string
	}{
		"known":             {onePayee{account: account}, "cu_1", "pay RecordPaid done", "query pay RecordPaid done"},
		"no vault":          {nil, "cu_1", "pay RecordPaid done", "query pay RecordPaid done"},
		"vault unavailable": {onePayee{err: errDown}, "cu_1", "RecordUnknown again", "query RecordUnknown again"},
		"no payee":          {onePayee{account: account}, "", "RecordFailed CANT_BE_PAID done", "query RecordUnknown !CANT_BE_PAID again"},
		"erased":            {erasedAtMerchant{onePayee{account: account}}, "cu_1", "RecordFailed PAYEE_FORGOTTEN done", "query RecordUnknown !PAYEE_FORGOTTEN again"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Rail, f.Payees = bankRail{f.Rail}, c.payees
			f.submitted.Payee = c.payee
			f.expect(f.first(), c.first, isPaid)
			f.expect(f.retry(), c.retry, isMissing, isPaid)
		})
	}
}

func TestAnotherNodeMayHavePaidAnErasedPayee(t *testing.T) {
	f := newFixture(t)
	f.Rail, f.Payees = bankRail{f.Rail}, onePayee{err: ErrForgotten}
	f.Mine = func(string) bool { return true }
	f.d = NewDispatcher(f.Options)
	submittedHere := func() follow.Work {
		f.d.tickets.put("P1", ticket{attempt: 1})
		return f.first()
	}
	f.expect(submittedHere(), "query RecordPaid done", isPaid)
	f.expect(submittedHere(), "query RecordUnknown again", errDown)
	f.expect(submittedHere(), "query RecordFailed PAYEE_FORGOTTEN done", isMissing)
}

func TestQueriedTransferIsCompared(t *testing.T) {
	const (
		agrees  = "query RecordPaid done"
		differs = "query RecordMismatch !OTHER_RECORD again"
	)
	for name, c := range map[string]struct {
		payees Payees
		payee  string
		record rails.Record
		want   string
	}{
		"same account":          {onePayee{account: account}, "cu_1", rails.Record{Account: "62220212"}, agrees},
		"other account":         {onePayee{account: account}, "cu_1", rails.Record{Account: "9"}, differs},
		"no payee":              {onePayee{account: account}, "", rails.Record{Account: "9"}, agrees},
		"no vault":              {nil, "cu_1", rails.Record{Account: "9"}, agrees},
		"erased":                {onePayee{err: ErrForgotten}, "cu_1", rails.Record{Account: "9"}, agrees},
		"erased, another payer": {onePayee{err: ErrForgotten}, "cu_1", rails.Record{Payer: "other"}, differs},
		"vault unavailable":     {onePayee{err: errDown}, "cu_1", rails.Record{Account: "9"}, "query RecordUnknown again"},
		"vault not needed":      {onePayee{err: errDown}, "cu_1", rails.Record{}, agrees},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Rail, f.Payees = bankRail{f.Rail}, c.payees
			f.submitted.Payee = c.payee
			f.expect(f.retry(), c.want, rails.Result{State: rails.Paid, Record: c.record})
		})
	}
}

func TestPayoutStaysWithItsPayingAccount(t *testing.T) {
	f := newFixture(t)
	f.submitted.Source = "theirs"
	f.expect(f.first(), "pay RecordPaid done", isPaid) // this rail names no account

	f = newFixture(t)
	f.Rail = bankRail{f.Rail}
	f.expect(f.first(), "pay RecordPaid done", isPaid)
	f.submitted.Source = "ours"
	f.expect(f.first(), "pay RecordPaid done", isPaid)
	f.submitted.Source = "theirs"
	f.expect(f.first(), "RecordUnknown !OTHER_ACCOUNT again")
	f.submitted.Rail = "removed"
	f.expect(f.first(), "!NOT_CONNECTED again")
	equal(t, "troubled rails", strings.Join(f.d.Troubled(), " "), "bank removed")
}

type hourRail struct{ rails.Rail }

func (hourRail) Remembers() time.Duration { return time.Hour }

func TestOrderIsResentWhileTheRailRemembers(t *testing.T) {
	f := newFixture(t)
	f.Rail = hourRail{f.Rail}
	w := f.retry()
	w.Event.RecordedAt = noon.Add(-time.Hour + 1)
	f.expect(w, "query pay RecordPaid done", isMissing, isPaid)
	w.Event.RecordedAt = noon.Add(-time.Hour)
	f.expect(w, "query RecordUnknown !TOO_OLD again", isMissing)
}

func TestResultBecomesACommand(t *testing.T) {
	f := newFixture(t)
	f.expect(f.first(), "pay RecordUnknown again", rails.Result{})
	f.expect(f.first(), "pay RecordUnknown again", rails.Result{State: rails.NotFound + 1})
	f.expect(f.first(), "pay again", rails.Result{State: rails.Pending, Returned: true})
	f.expect(f.first(), "pay RecordPayeeAsked again", rails.Result{State: rails.Pending, Confirming: true})
	f.expect(f.first(), "pay RecordPayeeAsked again", rails.Result{State: rails.Pending, Waits: "link"})
	equal(t, "confirming, of a payout that is no longer active", f.d.Confirming(), 0)
	f.expect(f.first(), "pay RecordPayeeAsked !LINK_TOO_LONG again", rails.Result{State: rails.Pending, Waits: strings.Repeat("x", domain.MaxConfirmLinkChars+1)})
	f.expectCommand(domain.RecordPayeeAsked{Payout: "P1"})

	f.expect(f.first(), "pay RecordFailed UNSPECIFIED !UNSPECIFIED done", rails.Result{State: rails.Failed, Look: true})
	equal(t, "trouble after the payout's end", f.d.Trouble("bank") != nil, true)
	f.expect(f.first(), "pay RecordPaid done", rails.Result{State: rails.Paid, RailID: "a\nb\xff", FundID: strings.Repeat("单", 22)})
	f.expectCommand(domain.RecordPaid{Payout: "P1", RailID: "a b?", FundID: strings.Repeat("单", 21)})
	equal(t, "trouble after a payment", f.d.Trouble("bank"), nil)

	f.submitted.Reference = domain.PayoutNo(uuid.UUID{1}) + "R2"
	f.expect(f.retry(), "query RecordReturned done", rails.Result{State: rails.Paid, Returned: true, RailID: "R"})
	f.expectCommand(domain.RecordReturned{Payout: "P1", Transfer: 2, RailID: "R"})
}

func TestFailureKeepsItsReasonWithoutThePayee(t *testing.T) {
	for _, c := range []struct {
		payees      Payees
		payee, want string
	}{
		{onePayee{account: account}, "cu_1", "**** has left"},
		{onePayee{err: ErrForgotten}, "cu_1", ""},
		{onePayee{err: ErrForgotten}, "", "Bea Li has left"},
	} {
		f := newFixture(t)
		f.Payees, f.submitted.Payee = c.payees, c.payee
		f.expect(f.first(), "pay RecordFailed GONE done", rails.Result{State: rails.Failed, Code: "GONE", Why: "Bea Li has left"})
		f.expectCommand(domain.RecordFailed{Payout: "P1", Code: "GONE", Why: c.want, Correctable: true})
	}
}

func TestUnknownOutcomeHasAKeyEachDay(t *testing.T) {
	f := newFixture(t)
	for hours, want := range map[time.Duration]string{23: "outcome:P1:unknown", 24: "outcome:P1:unknown:1", 49: "outcome:P1:unknown:2"} {
		w := f.retry()
		w.Event.RecordedAt = noon.Add(-hours * time.Hour)
		f.expect(w, "query RecordUnknown again", errDown)
		equal(t, "key", f.request.Key, want)
	}
}

func TestLedgerResponseToAnOutcome(t *testing.T) {
	f := newFixture(t)
	for err, want := range map[error]string{nil: "done", ledger.ErrKeyReused: "done", errDown: "error"} {
		f.ledgerErr = err
		f.expect(f.first(), "pay RecordPaid "+want, isPaid)
		equal(t, "log", f.log.String(), "")
	}
	f.ledgerErr = nil
	f.receipt.Events = []domain.Event{domain.CommandRefused{Failures: []domain.Failure{{Rule: domain.RuleRoleForbidden}}}}
	f.expect(f.first(), "pay RecordPaid done", isPaid)
	equal(t, "conflict logged", strings.Contains(f.log.String(), "rail_says=paid"), true)
}
