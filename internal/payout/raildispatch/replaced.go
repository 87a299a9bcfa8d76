package raildispatch

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// After an outage, minutes can pass until a transfer's own job queries it again, and nobody queries one that
// a person has failed. So the payout that replaces it asks for itself, and waits while the provider could
// still pay. It records what it learns, and the ledger's rules stop it if the customer has been paid.

// submitAfterAsking submits a payout that the ledger has kept back because of domain.SubmitPayout.Unasked.
// One that was kept back for another reason is put aside: no transfer is cancelled for it.
func (j job) submitAfterAsking(ctx context.Context, key string, submit domain.SubmitPayout, w follow.Work, answer func(follow.Answer, error)) {
	var open []otherTransfer
	due := false
	err := j.d.o.Ledger.ViewPayouts(ctx, j.merchant, []string{j.payout}, func(m *domain.Merchant) {
		if p := m.Payouts[j.payout]; p != nil && isDue(m, p) {
			open, due = transfersBeside(m, p, submit.Rail), true
		}
	})
	var learned inquiry
	if err == nil {
		learned, err = j.askAbout(ctx, open)
	}
	switch {
	case err != nil, learned.ended:
		answer(follow.Answer{}, err)
	case !due:
		answer(follow.Answer{Outcome: follow.Aside}, nil)
	case learned.awaited != "": // more often than a transfer's own job, because no event ends this wait
		after := follow.Backoff(j.payout, w.Attempt, j.d.o.AskFirst, j.d.o.AskMax/looksPerAsk)
		answer(follow.Answer{Outcome: follow.Again, After: after}, nil)
	default:
		submit.Unasked = false
		j.sendSubmit(ctx, key, submit, w, answer)
	}
}

// askBeforeResending stops an order that has to wait for another transfer of its promise, or whose
// standing the news about those transfers has changed.
func (j job) askBeforeResending(ctx context.Context) error {
	s := j.standing
	stoppedAnyway := s.stopped && !s.found && !s.allRefused // see announce
	if s.beside == nil || stoppedAnyway {
		return nil
	}
	learned, err := j.askAbout(ctx, s.beside)
	if err != nil {
		return errors.Join(errNotRecorded, err)
	}
	if err := j.checkStanding(ctx); err != nil || learned.awaited == "" {
		return err
	}
	return &rails.Trouble{Code: codeNotResent, Do: "not sent again while the provider may still pay payout " + learned.awaited + ": wait, or resolve that payout"}
}

// inquiry is what asking about the other transfers means for the job's own payout.
type inquiry struct {
	ended   bool   // the news has ended it
	awaited string // the payout that it has to wait for, if any
}

// askAbout queries transfers of other payouts, and records those that have ended.
func (j job) askAbout(ctx context.Context, transfers []otherTransfer) (learned inquiry, _ error) {
	endsOwn := func(e domain.Event) bool {
		rejected, ok := e.(domain.PayoutRejected)
		return ok && rejected.Payout == j.payout
	}
	for _, t := range transfers {
		other := job{d: j.d, merchant: j.merchant, at: j.at, payout: t.Payout, reference: t.Reference, transfer: transferOf(t.Reference), standing: &standing{}}
		news, undecided, err := other.queryOpen(ctx, t)
		if err != nil {
			return inquiry{}, err
		}
		if undecided && t.holds {
			learned.awaited = t.Payout
		}
		if news.command == nil {
			continue
		}
		receipt, err := other.doAndWait(ctx, news.key(t.Reference), news.command)
		if err != nil && !errors.Is(err, ledger.ErrKeyReused) { // its own job has been faster
			return inquiry{}, err
		}
		if slices.ContainsFunc(receipt.Events, endsOwn) {
			return inquiry{ended: true}, nil
		}
	}
	return learned, nil
}

// queryOpen returns what to record of a transfer, and whether asking again may tell how it ends. Where
// nothing could be learned by waiting, the approval decides.
func (j job) queryOpen(ctx context.Context, t otherTransfer) (news outcome, undecided bool, _ error) {
	e, err := j.submission(ctx, t.OpenTransfer)
	if err != nil {
		return outcome{}, false, err
	}
	rail := j.d.rails[e.Rail]
	if rail == nil || rails.CheckSource(rail, e.Source) != nil {
		return outcome{}, false, nil
	}
	j.payee = e.Payee
	resume := consumer.Yield(ctx) // a provider that hangs must not use up the workers of other payouts
	result, err := j.query(ctx, rail, e)
	if t.replaced && result.State == rails.Pending {
		result, err = j.cancel(ctx, rail, e, result)
	}
	resume()
	other, differs := errors.AsType[*mismatchError](err)
	switch {
	case differs:
		return other.outcome(), true, nil
	case errors.Is(err, rails.ErrNoQuery):
		return outcome{}, false, nil
	case errors.Is(err, rails.ErrNotBegun), err != nil && j.standing.found: // the provider has not been silent
		return outcome{}, false, j.discreet(ctx, err)
	case err != nil:
		j.d.o.Log.Warn("rail: replaced transfer not checked", "payout", j.payout, "rail", e.Rail, "error", j.discreet(ctx, err))
		return outcome{}, true, ctx.Err()
	case result.State == rails.Pending:
		_, cancels := rails.As[rails.Canceller](rail)
		return outcome{}, cancels || !result.AwaitsCustomer(), nil
	case result.State == rails.NotFound:
		return outcome{}, t.inFlight, nil
	case result.State == rails.Failed:
		failed := j.failed(ctx, rail, result)
		failed.Correctable = failed.Correctable && !t.replaced // its link must not open beside the replacement
		return outcome{name: "failed", command: failed}, false, nil
	case result.Returned:
		return outcome{}, false, nil
	}
	return j.paid(result), false, nil
}

// cancel asks the provider to take a pending transfer back, if it can, and returns the transfer's state then.
func (j job) cancel(ctx context.Context, rail rails.Rail, e domain.PayoutSubmitted, pending rails.Result) (rails.Result, error) {
	canceller, cancels := rails.As[rails.Canceller](rail)
	if !cancels {
		return pending, nil
	}
	_, err := j.call(ctx, rail, "cancel", func(ctx context.Context) (rails.Result, error) { return pending, canceller.Cancel(ctx, e.Reference) })
	if err != nil { // the customer may just have confirmed, so a query follows in any case
		j.d.o.Log.Warn("rail: transfer not cancelled", "payout", j.payout, "rail", e.Rail, "error", j.discreet(ctx, err))
	}
	return j.query(ctx, rail, e)
}

// submission reads a transfer's order from the log. It is zero if the log has none.
func (j job) submission(ctx context.Context, t domain.OpenTransfer) (none domain.PayoutSubmitted, _ error) {
	for rec, err := range j.d.o.Store.ReadStream(ctx, domain.MerchantStream(j.merchant), t.Since, eventstore.ReadOptions{Limit: int(t.Until-t.Since) + 1}) {
		var event domain.Event
		if err == nil && rec.Type == typeSubmitted {
			event, err = domain.Decode(rec.Type, rec.Version, rec.Data)
		}
		if err != nil {
			return none, fmt.Errorf("read the submission of %s: %w", t.Reference, err)
		}
		if e, ok := event.(domain.PayoutSubmitted); ok && e.Reference == t.Reference {
			return e, nil
		}
	}
	return none, nil
}
