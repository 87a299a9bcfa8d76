package statistics

import (
	"cmp"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

type key struct{ merchant, day, reason, requestedBy, currency string }

type writer struct {
	calendar *projections.Calendar
	days     *projections.Table[key, Day]
	payouts  *projections.Table[string, counted]
}

func newWriter() *writer {
	return &writer{
		calendar: projections.NewCalendar(merchants),
		days: projections.NewTable(days, (*Day).fields, days.Key, func(k key) []any {
			return []any{k.merchant, k.day, k.reason, k.requestedBy, k.currency}
		}),
		payouts: projections.NewTable(payouts, (*counted).fields, []string{"payout_no"}, func(k string) []any { return []any{k} }),
	}
}

func (w *writer) Caches() []projections.Cache {
	return []projections.Cache{w.calendar, w.days, w.payouts}
}

// tallyOf is where a payout in a state counts.
func (d *Day) tallyOf(state domain.PayoutState) *Tally {
	switch state {
	case domain.Failed:
		return &d.Failed
	case domain.Cancelled:
		return &d.Cancelled
	case domain.Rejected:
		return &d.Rejected
	case domain.Expired:
		return &d.Expired
	case domain.Paid:
		return &d.Paid
	case domain.Returned:
		return &d.Returned
	}
	return &d.Open
}

// Apply loads payouts first: they name the days of their outcomes.
func (w *writer) Apply(tx *projections.Tx, events []projections.Event) error {
	for i := range events {
		w.calendar.Want(events[i].Merchant)
		if b, ok := events[i].Body.(domain.PayoutRequested); ok {
			projections.WantRequest(w.payouts, &events[i], b.Payout)
		} else if no := domain.EffectOf(events[i].Body).Payout; no != "" {
			w.payouts.Want(no)
		}
	}
	if err := w.calendar.Load(tx); err != nil {
		return err
	}
	if err := w.payouts.Load(tx); err != nil {
		return err
	}
	dayOf := make([]string, len(events))
	for i := range events {
		var err error
		if dayOf[i], err = w.wantDays(&events[i]); err != nil {
			return err
		}
	}
	if err := w.days.Load(tx); err != nil {
		return err
	}
	for i := range events {
		if err := w.apply(&events[i], dayOf[i]); err != nil {
			return err
		}
	}
	return nil
}

// book counts money that moved on the day, or takes back a test's.
func (d *Day) book(effect *domain.Effect) {
	total, change := effect.Total()
	tally := &d.BookedPaid
	switch total {
	case domain.CategoryReturned:
		tally = &d.BookedReturned
	case domain.CategoryRecovered:
		tally = &d.BookedRecovered
	}
	switch {
	case total != effect.Category: // a reversal is not another recovery or return
		tally.Amount += change
	case effect.Is(domain.EffectVoid):
		tally.take(-change)
	default:
		tally.add(change)
	}
}

// wantDays wants the rows that the event counts in, and returns its day. It stores a request at
// once, since a later event of the batch needs its reason and requester to find its rows.
func (w *writer) wantDays(e *projections.Event) (day string, err error) {
	w.calendar.Observe(e)
	if day, err = w.calendar.Day(e); err != nil {
		return "", err
	}
	switch b := e.Body.(type) {
	case domain.PayoutRequested:
		k := keyOf(e, day, &b.PayoutTerms)
		c := counted{int64(e.Position), b.Payout, k.merchant, k.day, k.reason, k.requestedBy, k.currency, b.Money.Minor, 0}
		if b.Entry == domain.EntryAutomated {
			c.Automated = 1
		}
		if !w.payouts.Insert(b.Payout, c) {
			return "", fmt.Errorf("payout %s is already counted", b.Payout)
		}
		w.days.Want(k)
	case domain.PayoutRefused:
		w.days.Want(keyOf(e, day, &b.PayoutTerms))
	default:
		effect := domain.EffectOf(e.Body)
		if effect.Payout == "" {
			break
		}
		if c := w.payouts.Get(effect.Payout); c != nil {
			w.days.Want(c.on(c.Day))
			w.days.Want(c.on(cmp.Or(effect.Day, day)))
		}
	}
	return day, nil
}

func (c *counted) on(day string) key {
	return key{c.Merchant, day, c.Reason, c.RequestedBy, c.Currency}
}

// counted is the payout that an event is about.
func (w *writer) counted(e *projections.Event, payout string) (*counted, error) {
	c := w.payouts.Get(payout)
	if c == nil || c.Merchant != e.Merchant {
		return nil, fmt.Errorf("payout %s of merchant %q is not counted", payout, e.Merchant)
	}
	return c, nil
}

func keyOf(e *projections.Event, day string, t *domain.PayoutTerms) key {
	return key{e.Merchant, day, t.Reason, e.Actor.String(), string(t.Money.Currency)}
}

func (w *writer) apply(e *projections.Event, day string) error {
	switch b := e.Body.(type) {
	case domain.PayoutRequested:
		d := w.day(e, keyOf(e, day, &b.PayoutTerms))
		d.Accepted.add(b.Money.Minor)
		d.Open.add(b.Money.Minor)
		if b.Entry == domain.EntryAutomated {
			d.Automated.add(b.Money.Minor)
		}
	case domain.PayoutRefused:
		w.day(e, keyOf(e, day, &b.PayoutTerms)).Refused.add(b.Money.Minor)
	case domain.PayoutVoided:
		return w.void(e, &b)
	default:
		return w.applyEffect(e, day)
	}
	return nil
}

func (w *writer) day(e *projections.Event, k key) *Day {
	d := w.days.Ensure(k, Day{Merchant: k.merchant, Day: k.day, Reason: k.reason, RequestedBy: k.requestedBy, Currency: k.currency})
	d.Position = int64(e.Position)
	return d
}

// applyEffect counts money on the event's day, and an outcome on the day of its request.
func (w *writer) applyEffect(e *projections.Event, day string) error {
	effect := domain.EffectOf(e.Body)
	if effect.Category == "" && effect.Ends == "" {
		return nil
	}
	c, err := w.counted(e, effect.Payout)
	if err != nil {
		return err
	}
	if effect.Category != "" {
		w.day(e, c.on(day)).book(&effect)
	}
	if effect.Ends != "" {
		d := w.day(e, c.on(c.Day))
		d.tallyOf(effect.From).take(c.Amount)
		d.tallyOf(effect.Ends).add(c.Amount)
	}
	return nil
}
