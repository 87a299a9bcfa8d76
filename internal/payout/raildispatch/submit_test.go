package raildispatch

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

var authorized = domain.PayoutAuthorized{Payout: "P1"}

// heldBack is the trace of a submission that stores nothing: see submitAfterAsking.
const heldBack = "SubmitPayout aside"

func TestRailOfASubmission(t *testing.T) {
	choice := func(name string, err error) func(context.Context, string, string) (string, error) {
		return func(context.Context, string, string) (string, error) { return name, err }
	}
	for name, c := range map[string]struct {
		options   Options
		event     domain.Event
		rail, key string
		late      bool
	}{
		"authorized":         {Options{Claimed: choice("other", nil)}, authorized, "bank", "submit:P1", false},
		"merchant's own":     {Options{Own: map[string]rails.Rail{"m1": gone("own")}}, authorized, "own", "submit:P1", false},
		"chosen":             {Options{Choose: choice("other", nil)}, authorized, "other", "submit:P1", false},
		"claimed":            {Options{}, domain.ClaimAccepted{Payout: "P1", Rail: "other"}, "other", "submit:P1:7", false},
		"resumed":            {Options{}, domain.ServiceResumed{}, "bank", "submit:P1:7", true},
		"resumed claim":      {Options{Claimed: choice("other", nil)}, domain.ServiceResumed{}, "other", "submit:P1:7", true},
		"resumed and chosen": {Options{Choose: choice("other", nil)}, domain.ServiceResumed{}, "other", "submit:P1:7", true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Others, f.Own = []rails.Rail{scriptedRail{f, "other"}}, c.options.Own
			f.Claimed, f.Choose = c.options.Claimed, c.options.Choose
			f.expect(f.work(c.event), heldBack)
			f.expectCommand(domain.SubmitPayout{Payout: "P1", Rail: c.rail, Late: c.late, Unasked: true})
			equal(t, "key", f.request.Key, c.key)
		})
	}
	f := newFixture(t)
	f.Choose = choice("", errDown)
	f.expect(f.work(authorized), "error")
	f.expect(f.work(domain.ClaimAccepted{Payout: "P1", Rail: "other"}), "error")
	f = newFixture(t)
	f.expect(f.work(domain.ClaimAccepted{Payout: "P1", Rail: "removed"}), "!NOT_CONNECTED again")
}

func TestOnlyANewSubmissionIsPaidAtOnce(t *testing.T) {
	f := newFixture(t)
	w := f.work(authorized)
	f.receipt = ledger.Receipt{Events: []domain.Event{f.submitted}, Last: 8, RecordedAt: noon}
	f.expect(w, "SubmitPayout done")
	w.GoOn = true
	answer := f.expect(w, "SubmitPayout pay RecordPaid done", isPaid)
	equal(t, "revision also handled", answer.Also, 8)
	f.receipt.Repeated = true
	f.expect(w, "SubmitPayout done")
	f.receipt = ledger.Receipt{Events: []domain.Event{domain.PayoutHeldBack{}}}
	f.expect(w, "SubmitPayout done")
	f.ledgerErr = ledger.ErrKeyReused
	f.expect(w, "SubmitPayout done")
	f.ledgerErr = errDown
	f.expect(w, "SubmitPayout error")
}

func TestOnlyALateSubmissionWaitsForOrders(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, ready := newFixture(t), make(chan struct{})
		f.OrdersReady = ready
		f.d = NewDispatcher(f.Options)
		f.d.started = noon.Add(-time.Hour)
		w := f.work(authorized)
		w.Event.RecordedAt = noon.Add(-time.Minute)
		f.expect(w, heldBack)

		w.Event.RecordedAt = noon.Add(-time.Minute - 1)
		cancelled, cancel := context.WithCancel(t.Context())
		cancel()
		_, err := f.d.Handle(cancelled, w)
		equal(t, "after cancellation", err, context.Canceled)

		answers := make(chan error, 1)
		f.d.Begin(t.Context(), w, func(_ follow.Answer, err error) { answers <- err })
		synctest.Wait()
		equal(t, "answers before orders are ready", len(answers), 0)
		close(ready)
		equal(t, "answer", <-answers, nil)
		f.expectCommand(domain.SubmitPayout{Payout: "P1", Rail: "bank", Late: true, Unasked: true})
	})
}

func TestSubmissionFromBeforeTheStartIsLate(t *testing.T) {
	f := newFixture(t)
	w := f.work(authorized)
	w.Event.RecordedAt = noon.Add(-time.Second)
	f.expect(w, heldBack)
	f.expectCommand(domain.SubmitPayout{Payout: "P1", Rail: "bank", Late: true, Unasked: true})
}

func TestForeignWorkIsAnError(t *testing.T) {
	f := newFixture(t)
	f.expect(f.work(domain.ClaimOpened{Payout: "P1"}), "error")
	w := f.first()
	w.Event.Stream = "policies"
	f.expect(w, "error")
}

func TestDefaultOptions(t *testing.T) {
	f := newFixture(t)
	f.Now, f.Log = nil, nil
	var wrapped follow.Handler
	f.Wrap = func(h follow.Handler) follow.Handler {
		wrapped = h
		return h
	}
	for attempt, want := range map[int]time.Duration{1: 2 * time.Second, 30: 5 * time.Minute} {
		w := f.first()
		w.Attempt = attempt
		answer := f.expect(w, "query RecordUnknown again", errDown)
		if answer.After < want/2 || answer.After > want*3/2 {
			t.Errorf("attempt %d is repeated after %v, want %v with jitter", attempt, answer.After, want)
		}
	}
	equal[follow.Handler](t, "wrapped handler", wrapped, f.d)
}

func TestConfirmingFollowsTheLog(t *testing.T) {
	d := NewDispatcher(newFixture(t).Options)
	for _, c := range []struct {
		event string
		want  int
	}{{"PayeeAsked", 1}, {"PayoutOutcomeUnknown", 0}, {"PayeeAsked", 1}, {"PayoutPaid", 0}} {
		var w follow.Work
		w.Event.Type, w.Event.Data = c.event, []byte(`{"payout_no":"P1"}`)
		if _, err := d.Read(&w.Event); err != nil {
			t.Fatal(err)
		}
		equal(t, "after "+c.event, d.Confirming(), c.want)
	}
}
