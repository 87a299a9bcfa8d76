package statistics

import (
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

// outcome is what an event makes of an open payout.
type outcome struct {
	payout string
	into   func(d *Day) *Tally
}

func outcomeOf(body domain.Event) (outcome, bool) {
	switch b := body.(type) {
	case domain.PayoutPaid:
		return outcome{b.Payout, func(d *Day) *Tally { return &d.Paid }}, true
	case domain.PayoutFailed:
		return outcome{b.Payout, func(d *Day) *Tally { return &d.Failed }}, true
	case domain.PayoutCancelled:
		return outcome{b.Payout, func(d *Day) *Tally { return &d.Cancelled }}, true
	case domain.PayoutRejected:
		return outcome{b.Payout, func(d *Day) *Tally { return &d.Rejected }}, true
	case domain.PayoutExpired:
		return outcome{b.Payout, func(d *Day) *Tally { return &d.Expired }}, true
	case domain.PayoutReturned:
		return outcome{b.Payout, func(d *Day) *Tally { return &d.Returned }}, true
	case domain.ReturnReversed:
		return outcome{b.Payout, func(d *Day) *Tally { return &d.Paid }}, true
	}
	return outcome{}, false
}

// tallyOf is where a payout in a state counts.
func tallyOf(state domain.PayoutState) func(d *Day) *Tally {
	return func(d *Day) *Tally {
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
}

// Apply loads payouts first: they name the days of their outcomes.
func (w *writer) Apply(tx *projections.Tx, events []projections.Event) error {
	for i := range events {
		w.calendar.Want(events[i].Merchant)
		if b, ok := events[i].Body.(domain.PayoutRequested); ok {
			projections.WantRequest(w.payouts, &events[i], b.Payout)
		} else if b, ok := events[i].Body.(domain.PayoutVoided); ok {
			w.payouts.Want(b.Payout)
		} else if o, ok := outcomeOf(events[i].Body); ok {
			w.payouts.Want(o.payout)
		} else if b, ok := bookingOf(events[i].Body); ok {
			w.payouts.Want(b.payout)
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

// booking is money that an event moved, and the tally that counts it on the event's own day.
type booking struct {
	payout string
	minor  int64
	into   func(d *Day) *Tally
}

func bookingOf(body domain.Event) (booking, bool) {
	switch b := body.(type) {
	case domain.PayoutPaid:
		return booking{b.Payout, b.Money.Minor, func(d *Day) *Tally { return &d.BookedPaid }}, true
	case domain.PayoutReturned:
		return booking{b.Payout, b.Money.Minor, func(d *Day) *Tally { return &d.BookedReturned }}, true
	case domain.ReturnReversed:
		return booking{b.Payout, -b.Money.Minor, func(d *Day) *Tally { return &d.BookedReturned }}, true
	case domain.DisputeResolved:
		if b.Recovered != nil {
			return booking{b.Payout, b.Recovered.Minor, func(d *Day) *Tally { return &d.BookedRecovered }}, true
		}
	case domain.WalletDebited:
		return booking{b.Payout, -b.Money.Minor, func(d *Day) *Tally { return &d.BookedRecovered }}, b.Payout != ""
	}
	return booking{}, false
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
	case domain.PayoutVoided:
		w.wantVoided(&b)
	}
	if o, ok := outcomeOf(e.Body); ok {
		if c := w.payouts.Get(o.payout); c != nil {
			w.days.Want(c.on(c.Day))
		}
	}
	if b, ok := bookingOf(e.Body); ok {
		if c := w.payouts.Get(b.payout); c != nil {
			w.days.Want(c.on(day))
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
	if b, ok := bookingOf(e.Body); ok {
		c, err := w.counted(e, b.payout)
		if err != nil {
			return err
		}
		if tally := b.into(w.day(e, c.on(day))); b.minor < 0 { // a correction is not another recovery or return
			tally.Amount += b.minor
		} else {
			tally.add(b.minor)
		}
	}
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
	case domain.PayoutReturned:
		return w.end(e, func(d *Day) *Tally { return &d.Paid })
	case domain.ReturnReversed:
		return w.end(e, func(d *Day) *Tally { return &d.Returned })
	case domain.PayoutPaid:
		return w.end(e, tallyOf(b.After))
	default:
		if _, ok := outcomeOf(b); ok {
			return w.end(e, func(d *Day) *Tally { return &d.Open })
		}
	}
	return nil
}

func (w *writer) day(e *projections.Event, k key) *Day {
	d := w.days.Ensure(k, Day{Merchant: k.merchant, Day: k.day, Reason: k.reason, RequestedBy: k.requestedBy, Currency: k.currency})
	d.Position = int64(e.Position)
	return d
}

// end moves a payout from one tally to that of its outcome.
func (w *writer) end(e *projections.Event, from func(d *Day) *Tally) error {
	o, _ := outcomeOf(e.Body)
	c, err := w.counted(e, o.payout)
	if err != nil {
		return err
	}
	d := w.day(e, c.on(c.Day))
	from(d).take(c.Amount)
	o.into(d).add(c.Amount)
	return nil
}
