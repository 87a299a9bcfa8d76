package smsdispatch

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/sms"
)

// SendVerdict is NextSend for a challenge that is in the log, and never changes: it returns what
// the phone's stream decided when the message was counted against the phone's limits. If the
// dispatcher has not had it counted yet, SendVerdict does, under the same key.
func (d *Dispatcher) SendVerdict(ctx context.Context, merchant string, issued domain.SMSChallengeIssued) (time.Time, error) {
	l, err := d.limitsOf(ctx, merchant)
	if err != nil {
		return time.Time{}, err
	}
	m := &sms.Message{Merchant: merchant, Payout: issued.Payout, Challenge: issued.Challenge, Phone: issued.Phone, Reference: reference(issued.Challenge, issued.Send)}
	if err := d.reveal(ctx, m); err != nil {
		return time.Time{}, err
	}
	m.E164, _ = person.Phone(m.To, l.country)
	if l.hour > 0 || l.day > 0 {
		if err := d.countPending(ctx, m); err != nil {
			return time.Time{}, err
		}
	}
	verdict, err := d.o.Ledger.Lookup(ctx, domain.PhoneStream(d.o.Codes.PhoneHash(onePhone(m))), countKey(m))
	if err != nil {
		return time.Time{}, fmt.Errorf("look up messages to a phone: %w", err)
	}
	return latest(verdict.Refusal()), nil
}

// countPending counts a message that the dispatcher has yet to send.
func (d *Dispatcher) countPending(ctx context.Context, m *sms.Message) error {
	pending := false
	if err := d.o.Ledger.View(ctx, m.Merchant, func(state *domain.Merchant) {
		if p := state.Payouts[m.Payout]; p != nil && p.State == domain.AwaitingSMS {
			c := p.Challenge
			pending, m.IssuedAt = c.ID == m.Challenge && !c.Sent && !c.SendFailed, c.IssuedAt
		}
	}); err != nil || !pending {
		return err
	}
	_, _, err := d.count(ctx, m)
	return err
}
