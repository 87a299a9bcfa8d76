package timers

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
)

// disputeTypes are the events that set or end the reminder of a dispute.
var disputeTypes = []string{
	domain.TypeName(domain.DisputeOpened{}), domain.TypeName(domain.DisputeJoined{}),
	domain.TypeName(domain.DisputeReminded{}), domain.TypeName(domain.DisputeResolved{}),
}

// readDispute returns what an event does to a dispute's reminder, and the deadline that it names.
func readDispute(e *eventstore.Recorded) (change follow.Change, answerBy time.Time, err error) {
	event, err := domain.Decode(e.Type, e.Version, e.Data)
	switch event := event.(type) {
	case domain.DisputeOpened:
		change, answerBy = follow.Change{Op: follow.Open, Key: event.Dispute}, event.AnswerBy
	case domain.DisputeJoined:
		if !event.AnswerBy.IsZero() {
			change, answerBy = follow.Change{Op: follow.Open, Key: event.Dispute}, event.AnswerBy
		}
	case domain.DisputeReminded:
		change = follow.Change{Op: follow.Close, Key: event.Dispute}
	case domain.DisputeResolved:
		change = follow.Change{Op: follow.Close, Key: event.Dispute}
	}
	return change, answerBy, err
}

// remind sleeps until a dispute's reminder is due, and then asks the ledger to record it. The time
// comes from the event, so a waiting case keeps no merchant in memory.
func (d *Dispatcher) remind(ctx context.Context, merchant string, w follow.Work) (follow.Answer, error) {
	_, answerBy, err := readDispute(&w.Event)
	if err != nil {
		return follow.Answer{}, err
	}
	meta, _, err := domain.DecodeMeta(w.Event.Meta)
	if err != nil {
		return follow.Answer{}, err
	}
	now, deadline := d.o.Clock.Now(), domain.DisputeDeadline(answerBy, meta.EffectiveAt)
	if left := domain.DisputeReminderAt(deadline, meta.EffectiveAt).Sub(now); left > 0 {
		return follow.Answer{Outcome: follow.Again, After: min(left, maxSleep)}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, ledgerTimeout)
	defer cancel()
	receipt, err := d.o.Ledger.Do(ctx, ledger.Request{
		Merchant: merchant, Key: fmt.Sprintf("remind:%s:%s", w.Key, w.Event.ID), Actor: clockActor, EffectiveAt: now,
		Command: domain.RemindDispute{Dispute: w.Key, Payout: domain.PayoutOfDispute(w.Key)},
	})
	if no := receipt.Refusal(); err == nil && no != nil {
		err = no
	}
	if err != nil {
		return follow.Answer{}, fmt.Errorf("record the reminder of dispute %s: %w", w.Key, err)
	}
	return follow.Answer{}, nil
}

// remindPayout asks the ledger to record a reminder that is due. The domain allows one for each wait,
// however many nodes ask.
func (d *Dispatcher) remindPayout(ctx context.Context, merchant, payout string, r domain.Reminder, now time.Time) error {
	receipt, err := d.o.Ledger.Do(ctx, ledger.Request{
		Merchant: merchant, Key: fmt.Sprintf("remind:%s:%s:%d", payout, r.Kind, r.At.UnixNano()), Actor: clockActor, EffectiveAt: now,
		Command: domain.RemindPayout{Payout: payout},
	})
	if no := receipt.Refusal(); err == nil && no != nil {
		err = no
	}
	if err != nil {
		return fmt.Errorf("record the reminder of payout %s: %w", payout, err)
	}
	return nil
}
