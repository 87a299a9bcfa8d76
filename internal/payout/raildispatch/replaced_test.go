package raildispatch

import (
	"context"
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// replacing has a payout that is UNKNOWN on the rail "former", and its authorized replacement.
type replacing struct {
	*logged
	first, second string
}

// formerRail shows its queries in the trace as "ask".
type formerRail struct {
	scriptedRail
	source, reference string
}

func (r formerRail) Source() string { return r.source }

func (r formerRail) Query(ctx context.Context, reference string) (rails.Result, error) {
	equal(r.f.t, "queried reference", reference, r.reference)
	return r.reply(ctx, "ask")
}

// View lacks the payouts that have ended, as a ledger's may.
func (r replacing) View(_ context.Context, merchant string, look func(*domain.Merchant)) error {
	m := r.w.State(merchant)
	maps.DeleteFunc(m.Payouts, func(_ string, p *domain.Payout) bool { return !p.IsOpen() })
	look(m)
	return nil
}

func newReplacing(t *testing.T, meanwhile ...func(first string) domain.Command) replacing {
	unanswered := func(first string) domain.Command { return domain.RecordUnknown{Payout: first} }
	return replacingAfter(t, append([]func(string) domain.Command{unanswered}, meanwhile...)...)
}

// replacingAfter leaves the first payout SUBMITTED, unless the commands change that.
func replacingAfter(t *testing.T, meanwhile ...func(first string) domain.Command) replacing {
	r := replacing{logged: newLogged(t)}
	order := domain.OrderFacts{ID: "O1", State: "completed", Total: ledgertest.CNY(100_00)}
	terms := domain.PayoutTerms{Money: fiveYuan, Reason: "quality", Entry: "cli", OrderNo: "O1", Order: &order}
	r.first = r.give(ledgertest.Owner, domain.RequestPayout{PayoutTerms: terms}).Payout()
	r.give(processor, domain.SubmitPayout{Payout: r.first, Rail: "former", Source: "ours"})
	r.Others = []rails.Rail{formerRail{scriptedRail{r.fixture, "former"}, "ours", r.first}}
	for _, command := range meanwhile {
		c, by := command(r.first), processor
		if _, byHand := c.(domain.RecordFailed); byHand {
			by = ledgertest.Platform
		}
		r.give(by, c)
	}
	terms.Replaces = r.first
	r.second = r.give(ledgertest.Owner, domain.RequestPayout{PayoutTerms: terms}).Payout()
	if r.state(r.second) == domain.AwaitingApproval {
		r.give(ledgertest.Platform, domain.ApprovePayout{Payout: r.second})
	}
	if r.state(r.second) == domain.AwaitingSMS {
		r.give(ledgertest.Owner, domain.ConfirmSMS{Payout: r.second, Code: anyCode})
	}
	equal(t, "the replacement", r.state(r.second), domain.Authorized)
	r.Ledger = r
	return r
}

func (r replacing) give(by domain.Actor, c domain.Command) ledger.Receipt {
	r.t.Helper()
	return r.w.Give("m1", fmt.Sprint("step ", r.w.State("m1").Rev), by, time.Time{}, c)
}

func (r replacing) state(no string) domain.PayoutState { return r.w.State("m1").Payouts[no].State }

// dispatchAfter makes one attempt to submit the replacement.
func (r replacing) dispatchAfter(e domain.Event, want string, replies ...any) {
	r.t.Helper()
	w := r.work(e)
	w.Key = r.second
	r.expect(w, want, replies...)
}

func (r replacing) dispatch(want string, replies ...any) {
	r.t.Helper()
	r.dispatchAfter(domain.PayoutAuthorized{Payout: r.second}, want, replies...)
}

// submitUnsent skips the query before the submission, as if it had found nothing.
func (r replacing) submitUnsent() {
	r.submitted = r.give(processor, domain.SubmitPayout{Payout: r.second, Rail: "bank"}).Events[0].(domain.PayoutSubmitted)
}

const (
	stoppedByAsking  = "SubmitPayout ask RecordPaid done"
	sentAfterAsking  = "SubmitPayout ask SubmitPayout done"
	waitsAfterAsking = "SubmitPayout ask again"
)

func TestReplacedTransferIsQueriedFirst(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		reply         any
		trace         string
		first, second domain.PayoutState
	}{
		"paid":            {isPaid, stoppedByAsking, domain.Paid, domain.Rejected},
		"pending":         {isPending, waitsAfterAsking, domain.Unknown, domain.Authorized},
		"failed":          {isCancelled, "SubmitPayout ask RecordFailed SubmitPayout done", domain.Failed, domain.Submitted},
		"no cancellation": {isConfirming, sentAfterAsking, domain.Unknown, domain.Submitted},
		"no query":        {rails.ErrNoQuery, sentAfterAsking, domain.Unknown, domain.Submitted},
		"not found":       {isMissing, sentAfterAsking, domain.Unknown, domain.Submitted},
		"returned":        {rails.Result{State: rails.Paid, Returned: true}, sentAfterAsking, domain.Unknown, domain.Submitted},
		"no answer":       {errDown, waitsAfterAsking, domain.Unknown, domain.Authorized},
		"not yet called":  {rails.ErrNotBegun, "SubmitPayout ask error", domain.Unknown, domain.Authorized},
		"another amount":  {rails.Result{State: rails.Paid, Money: ledgertest.CNY(1)}, "SubmitPayout ask RecordMismatch again", domain.Unknown, domain.Authorized},
	} {
		t.Run(name, func(t *testing.T) {
			r := newReplacing(t)
			r.dispatch(c.trace, c.reply)
			equal(t, "the first payout", r.state(r.first), c.first)
			equal(t, "the replacement", r.state(r.second), c.second)
		})
	}
}

func TestStoppedReplacementReleasesItsMoney(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	held := r.w.State("m1").Wallet.Held
	r.dispatchAfter(domain.ClaimAccepted{Payout: r.second, Rail: "bank"}, stoppedByAsking, isPaid)
	m := r.w.State("m1")
	equal(t, "held", m.Wallet.Held, held-2*fiveYuan.Minor)
	equal(t, "paid", m.Wallet.Paid, fiveYuan.Minor)
	equal(t, "breaks", len(m.Breaks), 0)
	equal(t, "standing", m.PromiseOf(m.Payouts[r.first]).Standing(r.Now()), domain.StandingPaid)
}

func TestTransferThatAPersonFailedIsQueried(t *testing.T) {
	t.Parallel()
	for provider, trace := range map[domain.ProviderState]string{
		domain.ProviderNoAnswer: stoppedByAsking, domain.ProviderNotFound: stoppedByAsking, domain.ProviderFailed: "SubmitPayout done",
	} {
		r := newReplacing(t, func(no string) domain.Command {
			return domain.RecordFailed{Payout: no, Code: "X", Evidence: "a call", Provider: provider}
		})
		r.dispatch(trace, isPaid)
	}
}

func TestApprovalStandsWithoutTheFormerAccount(t *testing.T) {
	t.Parallel()
	for _, removed := range []bool{true, false} {
		r := newReplacing(t)
		r.Others = []rails.Rail{formerRail{scriptedRail{r.fixture, "former"}, "another", r.first}}
		if removed {
			r.Others = nil
		}
		r.dispatch("SubmitPayout SubmitPayout done")
		equal(t, "the replacement", r.state(r.second), domain.Submitted)
	}
}

func TestReplacementWaitsUntilThePaymentIsRecorded(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	r.before = func(c domain.Command) error {
		if _, paid := c.(domain.RecordPaid); paid {
			return errDown
		}
		return nil
	}
	r.dispatch("SubmitPayout ask RecordPaid error", isPaid)
	r.submitUnsent()
	r.restarted("query ask RecordPaid again", isMissing, isPaid)
}

func TestReplacementIsNotSentAgainOnceTheFirstIsPaid(t *testing.T) {
	t.Parallel()
	for _, severalNodes := range []bool{false, true} {
		r := newReplacing(t)
		send := "query ask pay RecordUnknown again"
		if severalNodes {
			r.Mine, send = func(string) bool { return true }, "query ask RetryTransfer pay RecordUnknown again"
		}
		r.submitUnsent()
		r.restarted(send, isMissing, isMissing, errDown)
		r.restarted("query ask RecordPaid again", isMissing, isPaid)
		r.restarted("query RecordUnknown !NOT_RESENT again", isMissing)
		equal(t, "the first payout", r.state(r.first), domain.Paid)
	}
}

func TestRefusedReplacementFailsOnceTheFirstIsPaid(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	r.submitUnsent()
	r.try(0, refusedFirst, errFunds, isMissing)
	r.restarted("query ask RetryTransfer pay query RecordRefused !EMPTY again", isMissing, isMissing, errFunds, isMissing)
	r.restarted("query ask RecordPaid again", isMissing, isPaid)
	r.restarted("query RetryTransfer again", isMissing)
	equal(t, "the replacement", r.state(r.second), domain.Failed)
	equal(t, "breaks", len(r.w.State("m1").Breaks), 0)
}

func TestStalledReplacementIsNotContinuedOnceTheFirstIsPaid(t *testing.T) {
	t.Parallel()
	stalled := rails.Result{State: rails.Pending, Repeat: true}
	r := newReplacing(t)
	r.submitUnsent()
	r.restarted("query ask pay again", stalled, isMissing, stalled)
	r.give(ledgertest.Owner, domain.SuspendService{}) // which does not stop a transfer that the provider has
	r.restarted("query ask RecordPaid again", stalled, isPaid)
	r.restarted("query again", stalled)
}
