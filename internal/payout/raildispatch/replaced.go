package raildispatch

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// After an outage, minutes can pass until a transfer's own job queries it again, and nobody queries one that
// a person has failed. So the payout that replaces it asks for itself. It only records what it learns: the
// ledger's rules then stop it.

// submitAfterAsking submits a payout that the ledger has kept back because of domain.SubmitPayout.Unasked.
// It is harmless for one that was kept back for another reason.
func (j job) submitAfterAsking(ctx context.Context, key string, submit domain.SubmitPayout, goOn bool, answer func(follow.Answer, error)) {
	var open []domain.OpenTransfer
	err := j.viewPromise(ctx, func(m *domain.Merchant) {
		if p := m.Payouts[j.payout]; p != nil && p.State == domain.Authorized {
			open = m.OpenTransfersBeside(p, submit.Rail)
		}
	})
	ended := false
	if err == nil {
		ended, err = j.askAbout(ctx, open)
	}
	if err != nil || ended {
		answer(follow.Answer{}, err)
		return
	}
	submit.Unasked = false
	j.sendSubmit(ctx, key, submit, goOn, answer)
}

// viewPromise shows the merchant with the payout's promise in memory.
func (j job) viewPromise(ctx context.Context, look func(*domain.Merchant)) error {
	return j.d.o.Ledger.ViewPayouts(ctx, j.merchant, []string{j.payout}, look)
}

// askBeforeResending stops an order if the news about its promise's other transfers changes its standing.
func (j job) askBeforeResending(ctx context.Context) error {
	s := j.standing
	stoppedAnyway := s.stopped && !s.found && !s.allRefused // see announce
	if s.beside == nil || stoppedAnyway {
		return nil
	}
	if _, err := j.askAbout(ctx, s.beside); err != nil {
		return errors.Join(errNotRecorded, err)
	}
	return j.checkStanding(ctx)
}

// askAbout queries transfers of other payouts, and records those that are paid. It reports whether that has
// ended the job's own payout.
func (j job) askAbout(ctx context.Context, transfers []domain.OpenTransfer) (ended bool, _ error) {
	for _, t := range transfers {
		other := job{d: j.d, merchant: j.merchant, at: j.at, payout: t.Payout, reference: t.Reference, transfer: transferOf(t.Reference), standing: &standing{}}
		news, err := other.queryOpen(ctx, t)
		if err != nil {
			return false, err
		}
		if news.command == nil {
			continue
		}
		receipt, err := other.doAndWait(ctx, news.key(t.Reference), news.command)
		if err != nil && !errors.Is(err, ledger.ErrKeyReused) { // its own job has been faster
			return false, err
		}
		for _, e := range receipt.Events {
			if rejected, ok := e.(domain.PayoutRejected); ok && rejected.Payout == j.payout {
				return true, nil
			}
		}
	}
	return false, nil
}

// queryOpen returns what to record of a transfer. A provider that cannot answer is no error: the approval stands.
func (j job) queryOpen(ctx context.Context, t domain.OpenTransfer) (outcome, error) {
	e, err := j.submission(ctx, t)
	if err != nil {
		return outcome{}, err
	}
	rail := j.d.rails[e.Rail]
	if rail == nil || rails.CheckSource(rail, e.Source) != nil {
		return outcome{}, nil
	}
	j.payee = e.Payee
	result, err := j.query(ctx, rail, e)
	other, differs := errors.AsType[*mismatchError](err)
	unasked := errors.Is(err, rails.ErrNotBegun)
	switch {
	case differs:
		return other.outcome(), nil
	case unasked, err != nil && j.standing.found: // the fault is ours, not the provider's
		return outcome{}, j.discreet(ctx, err)
	case err != nil:
		j.d.o.Log.Warn("rail: replaced transfer not checked", "payout", j.payout, "rail", e.Rail, "error", j.discreet(ctx, err))
	case result.State == rails.Paid && !result.Returned:
		return j.paid(result), nil
	}
	return outcome{}, ctx.Err()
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
