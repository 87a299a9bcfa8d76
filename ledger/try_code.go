package ledger

import (
	"context"
	"errors"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// TryRightCode returns the events that the right code would lead to now, or those of its refusal. It runs
// both steps of a ConfirmSMS on a copy of the state: no code is compared, and no attempt is counted.
func (l *Ledger) TryRightCode(ctx context.Context, r Request) (events []domain.Event, err error) {
	if err := l.addCurrentOrders(ctx, &r); err != nil {
		return nil, err
	}
	confirm, ok := r.Command.(domain.ConfirmSMS)
	if !ok {
		return nil, errors.New("try a code: the command must be ConfirmSMS")
	}
	t, err := l.stamp(r)
	if err != nil {
		return nil, err
	}
	meta := t.meta
	l.recycle(t)
	c, err := l.copyState(ctx, r.Merchant, []domain.Command{confirm}, nil)
	if err != nil {
		return nil, err
	}
	meta.Zone = c.zone
	policy := l.policy(domain.PolicyName(c.m, confirm))
	decide := func(command domain.Command) (err error) {
		missing := c.m.WithRecords(nil, c.load, func() { events, meta, err = domain.Decide(c.m, command, meta, policy) })
		return errors.Join(missing, err)
	}
	if p := c.m.Payouts[confirm.Payout]; p != nil && p.State == domain.AwaitingSMS {
		confirm.Code = strings.Repeat("0", p.Challenge.Digits)
	}
	if err := decide(confirm); err != nil || len(events) == 0 {
		return nil, err
	}
	attempted, ok := events[len(events)-1].(domain.SMSAttempted)
	if !ok {
		return events, nil
	}
	for _, e := range events {
		domain.Apply(c.m, e, meta, c.m.Rev+1)
	}
	err = decide(comparison(confirm, attempted, true))
	return events, err
}
