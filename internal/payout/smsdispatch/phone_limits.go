package smsdispatch

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

// limits is how often a phone may be texted, as a merchant's policy has it. 0 is
// no limit. country is where a merchant's phones are without a country code.
type limits struct {
	hour, day int
	country   string
}

// limitsCache remembers merchants' limits, so that a send does not wait for the
// merchant's loop. It has an entry per merchant, and loses it when the merchant
// adopts a policy.
type limitsCache struct {
	mu      sync.Mutex
	of      map[string]limits
	changes int // so that what was read before a change is not kept after it
}

func (c *limitsCache) forget(merchant string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.of, merchant)
	c.changes++
}

func (d *Dispatcher) limitsOf(ctx context.Context, merchant string) (limits, error) {
	c := &d.limits
	c.mu.Lock()
	known, ok := c.of[merchant]
	before := c.changes
	c.mu.Unlock()
	if ok {
		return known, nil
	}
	var l limits
	if err := d.o.Ledger.View(ctx, merchant, func(m *domain.Merchant) {
		p := &m.Adopted.Policy
		l = limits{p.SMSPhoneHourMax, p.SMSPhoneDayMax, person.Country(m.Profile.Zone)}
	}); err != nil {
		return limits{}, fmt.Errorf("look up phone limits of merchant %s: %w", merchant, err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.changes == before {
		if c.of == nil {
			c.of = map[string]limits{}
		}
		c.of[merchant] = l
	}
	return l, nil
}

// count asks the phone's own stream for leave to send: whichever merchants ask, a
// phone is texted so often an hour and a day. It is durable before the message
// goes out, and counts a challenge once, so a crash in between costs nothing.
// When the phone has had enough, later is the time from which it may be texted.
func (d *Dispatcher) count(ctx context.Context, m *sms.Message) (later time.Time, refused bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, ledgerTimeout)
	defer cancel()
	l, err := d.limitsOf(ctx, m.Merchant)
	if err != nil {
		return time.Time{}, false, err
	}
	m.E164, _ = person.Phone(m.To, l.country)
	if l.hour == 0 && l.day == 0 && !d.o.CountAll {
		return time.Time{}, false, nil
	}
	receipt, err := d.o.Ledger.Do(ctx, ledger.Request{
		Phone: d.o.Codes.PhoneHash(onePhone(m)), Key: countKey(m), Actor: sender, EffectiveAt: m.IssuedAt,
		Command: domain.CountPhoneSend{
			Merchant: m.Merchant, Payout: m.Payout, Challenge: m.Challenge, HourMax: l.hour, DayMax: l.day,
		},
	})
	if errors.Is(err, ledger.ErrKeyReused) { // asked before under other limits, and counted or refused then
		return time.Time{}, false, nil
	}
	if err != nil {
		return time.Time{}, false, fmt.Errorf("count message to a phone: %w", err)
	}
	refusal := receipt.Refusal()
	if refusal == nil {
		return time.Time{}, false, nil
	}
	return latest(refusal), true, nil
}

func countKey(m *sms.Message) string { return "count:" + m.Reference }

// uncount takes a message off what its phone had that did not go out. It does nothing where none
// was counted.
func (d *Dispatcher) uncount(ctx context.Context, m *sms.Message) error {
	ctx, cancel := context.WithTimeout(ctx, ledgerTimeout)
	defer cancel()
	l, err := d.limitsOf(ctx, m.Merchant)
	if err == nil && m.To == "" {
		err = d.reveal(ctx, m)
	}
	if err != nil {
		return err
	}
	m.E164, _ = person.Phone(m.To, l.country)
	_, err = d.o.Ledger.Do(ctx, ledger.Request{
		Phone: d.o.Codes.PhoneHash(onePhone(m)), Key: "uncount:" + m.Reference, Actor: sender, EffectiveAt: m.IssuedAt,
		Command: domain.UncountPhoneSend{Merchant: m.Merchant, Payout: m.Payout, Challenge: m.Challenge},
	})
	return err
}

// onePhone is what all spellings of a phone have in common: its E.164 form, and at home
// that without the country code. So were most numbers typed when a stream was named by
// how, and what was counted then still counts.
func onePhone(m *sms.Message) string {
	if m.E164 == "" { // the inbox of a demo
		return m.To
	}
	return strings.TrimPrefix(m.E164, "+86")
}

// NextSend tells from when on the code of a challenge can go out: the zero time if
// nothing holds it back. It asks the phone's stream as the dispatcher does, and records
// nothing, so the answer to a request can say at once that its code will not come.
func (d *Dispatcher) NextSend(ctx context.Context, merchant string, issued domain.SMSChallengeIssued) (time.Time, error) {
	l, err := d.limitsOf(ctx, merchant)
	if err != nil || l.hour == 0 && l.day == 0 {
		return time.Time{}, err
	}
	m := sms.Message{Merchant: merchant, Phone: issued.Phone}
	if err := d.reveal(ctx, &m); err != nil {
		return time.Time{}, err
	}
	m.E164, _ = person.Phone(m.To, l.country)
	receipt, err := d.o.Ledger.Check(ctx, ledger.Request{
		Phone: d.o.Codes.PhoneHash(onePhone(&m)), Key: "next-send", Actor: sender, Command: domain.CountPhoneSend{
			Merchant: merchant, Payout: issued.Payout, Challenge: issued.Challenge, HourMax: l.hour, DayMax: l.day,
		},
	})
	if err != nil {
		return time.Time{}, fmt.Errorf("read messages to a phone: %w", err)
	}
	return latest(receipt.Refusal()), nil
}

// latest is when the last of the limits lets another message go; zero without any.
func latest(refusal *domain.Refusal) (at time.Time) {
	if refusal == nil {
		return at
	}
	for _, f := range refusal.Failures {
		if f.ResetsAt.After(at) {
			at = f.ResetsAt
		}
	}
	return at
}
