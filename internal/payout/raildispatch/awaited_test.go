package raildispatch

import (
	"context"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/rails"
)

var (
	isConfirming = rails.Result{State: rails.Pending, Confirming: true}
	isCancelled  = rails.Result{State: rails.Failed, Code: "CANCELLED", Cause: domain.CauseStopped}
	isStalled    = rails.Result{State: rails.Pending, Repeat: true}
	heard        = rails.Result{} // the reply to a cancellation
)

// cancelling is a rail that can take a transfer back.
type cancelling struct {
	rails.Rail
	f *fixture
}

func (c cancelling) Cancel(ctx context.Context, _ string) error {
	_, err := scriptedRail{f: c.f}.reply(ctx, "cancel")
	return err
}

func (r *replacing) letRailsCancel() {
	r.Rail, r.Others = cancelling{r.Rail, r.fixture}, []rails.Rail{cancelling{r.Others[0], r.fixture}}
}

// awaited is the payout that To do names for the replacement.
func (r replacing) awaited() (no string) {
	_ = r.View(r.t.Context(), "m1", func(m *domain.Merchant) { // it returns no error
		if other := Awaited(m, m.Payouts[r.second]); other != nil {
			no = other.No
		}
	})
	return no
}

func failedByHand(provider domain.ProviderState) func(string) domain.Command {
	return func(no string) domain.Command {
		return domain.RecordFailed{Payout: no, Code: "X", Evidence: "a call", Provider: provider}
	}
}

func TestWaitingTransferIsCancelledFirst(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		cancel, then  any
		trace         string
		first, second domain.PayoutState
	}{
		"cancelled":       {heard, isCancelled, "RecordFailed SubmitPayout done", domain.Failed, domain.Submitted},
		"being cancelled": {heard, isPending, "again", domain.Unknown, domain.Authorized},
		"just confirmed":  {errDown, isPaid, "RecordPaid done", domain.Paid, domain.Rejected},
		"not heard":       {errDown, isConfirming, "again", domain.Unknown, domain.Authorized},
		"silent since":    {heard, errDown, "error", domain.Unknown, domain.Authorized},
	} {
		t.Run(name, func(t *testing.T) {
			r := newReplacing(t)
			r.letRailsCancel()
			r.dispatch("SubmitPayout ask cancel ask "+c.trace, isConfirming, c.cancel, c.then)
			equal(t, "the first payout", r.state(r.first), c.first)
			equal(t, "the replacement", r.state(r.second), c.second)
		})
	}
}

func TestNothingIsCancelledForAReplacementThatIsHeldBack(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	r.letRailsCancel()
	r.give(ledgertest.Owner, domain.SuspendService{})
	r.dispatch("SubmitPayout done")
	r.dispatchAfter(domain.PolicyAdopted{}, "SubmitPayout aside")
	equal(t, "awaited", r.awaited(), "")
}

func TestReplacementWithoutAnAccountAwaitsOnlyItsCustomer(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	m := r.w.State("m1")
	m.Payouts[r.second].Claim = &domain.Claim{Kind: domain.ClaimAccount}
	equal(t, "awaited", Awaited(m, m.Payouts[r.second]), nil)
	m.Payouts[r.second].Claim.Rail = "bank"
	equal(t, "awaited once it is claimed", Awaited(m, m.Payouts[r.second]), m.Payouts[r.first])
}

func TestPersonEndsTheWait(t *testing.T) {
	t.Parallel()
	for provider, reply := range map[domain.ProviderState]any{domain.ProviderNoAnswer: errDown, domain.ProviderPending: isPending} {
		r := newReplacing(t)
		r.dispatch(waitsAfterAsking, reply)
		equal(t, "awaited", r.awaited(), r.first)
		r.give(ledgertest.Platform, failedByHand(provider)(r.first))
		equal(t, "awaited once it is resolved", r.awaited(), "")
		r.dispatch(sentAfterAsking, reply)
	}
}

func TestWaitingReplacementLooksAgainSoon(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	r.AskFirst = time.Second
	w := r.work(domain.PayoutAuthorized{Payout: r.second})
	w.Key, w.Attempt = r.second, 30
	longest := r.AskMax / looksPerAsk
	if after := r.expect(w, waitsAfterAsking, errDown).After; after < longest/2 || after > longest {
		t.Errorf("it waits %s, want up to %s", after, longest)
	}
}

func TestReplacementWaitsForAnOrderThatIsOnItsWay(t *testing.T) {
	t.Parallel()
	r := replacingAfter(t)
	r.dispatch(waitsAfterAsking, isMissing)
	r.give(processor, domain.RecordUnknown{Payout: r.first})
	r.dispatch(sentAfterAsking, isMissing)
}

func refusedOnce(no string) domain.Command {
	return domain.RecordRefused{Payout: no, Attempt: 1, Cause: domain.CauseSettings, Code: "TOKEN"}
}

func TestReplacementDoesNotWaitForARefusedOrder(t *testing.T) {
	t.Parallel()
	r := replacingAfter(t, refusedOnce)
	equal(t, "awaited", r.awaited(), "")
	r.dispatch(sentAfterAsking, errToken)
}

func TestReplacementIsNotSentAgainBesideAnOpenTransfer(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	r.submitUnsent()
	r.restarted("query ask !NOT_RESENT again", isStalled, isPending)
	r.restarted("query ask RecordUnknown !NOT_RESENT again", isMissing, errDown)
	r.letRailsCancel()
	r.restarted("query ask cancel ask RecordFailed pay RecordPaid done", isMissing, isConfirming, heard, isCancelled, isPaid)
}

func TestRefusedReplacementStillWaitsForAnOpenTransfer(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	r.submitUnsent()
	r.give(processor, refusedOnce(r.second))
	r.restarted("query ask !NOT_RESENT again", isMissing, isPending)
}

// asFirst turns to the job of the first payout, whose replacement is at its provider.
func (r *replacing) asFirst() {
	r.submitUnsent()
	r.letRailsCancel()
	r.submitted = domain.PayoutSubmitted{Payout: r.first, Rail: "former", Reference: r.first, Money: fiveYuan, Source: "ours"}
}

func TestReplacedTransferNeitherCancelsNorPassesItsReplacement(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	r.asFirst()
	r.restarted("ask query:"+r.second+" !NOT_RESENT again", isStalled, isPending)
}

func TestRefusedPayoutFailsWithoutWaitingForItsReplacement(t *testing.T) {
	t.Parallel()
	r := replacingAfter(t, refusedOnce)
	r.asFirst()
	r.restarted("ask query:"+r.second+" RetryTransfer again", isMissing, isPending)
	equal(t, "the first payout", r.state(r.first), domain.Failed)
}

func TestTransferIsCancelledOnceItsPromiseIsPaid(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	r.asFirst()
	r.restarted("ask RecordPayeeAsked again", isConfirming)
	r.give(processor, domain.RecordPaid{Payout: r.second})
	r.restarted("ask cancel ask RecordFailed done", isConfirming, heard, isCancelled)
	equal(t, "the first payout", r.state(r.first), domain.Failed)
}

func TestTransferThatHasArrivedIsNotCancelled(t *testing.T) {
	t.Parallel()
	r := newReplacing(t)
	r.asFirst()
	r.give(processor, domain.RecordPaid{Payout: r.second})
	r.restarted("ask RecordPaid done", isPaid)
}

func TestReplacedPayoutDoesNotAskForAnotherAccount(t *testing.T) {
	t.Parallel()
	wrongAccount := rails.Result{State: rails.Failed, Code: "CLOSED", Cause: domain.CausePayee}
	for _, replaced := range []bool{true, false} {
		r := newReplacing(t)
		var failed domain.RecordFailed
		r.before = func(c domain.Command) error {
			if report, ok := c.(domain.RecordFailed); ok {
				failed = report
			}
			return nil
		}
		if replaced {
			r.dispatch("SubmitPayout ask RecordFailed SubmitPayout done", wrongAccount)
		} else {
			r.asFirst()
			r.restarted("ask query:"+r.second+" RecordFailed pay again", isStalled, wrongAccount, isPending)
		}
		equal(t, "correctable", failed.Correctable, !replaced)
	}
}
