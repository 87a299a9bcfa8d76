package records

import (
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// bookings has the money that a record's row does not place on the day of its request: returns,
// recoveries, and payments on a later day. A report reads the requests of its period and these
// rows, so the usual payout writes nothing for it.
var bookings = &projections.Schema{
	Name:    "records_bookings",
	Columns: bookingColumns.schema(),
	Key:     []string{"position"},
	// The last columns let a report skip most rows without reading them.
	Indexes: [][]string{{"day", "merchant", "requested_day", "as_requested"}, {"requested_day", "merchant", "day", "as_requested"}},
}

type booking struct {
	position, requestedPosition, amount, asRequested int64
	merchant, requestedDay, day, category, currency  string
}

var bookingColumns = columns[booking]{
	{"position", projections.Integer, plain, func(b *booking) any { return &b.position }},
	{"requested_position", projections.Integer, plain, func(b *booking) any { return &b.requestedPosition }},
	{"merchant", projections.Text, plain, func(b *booking) any { return &b.merchant }},
	{"requested_day", projections.Text, plain, func(b *booking) any { return &b.requestedDay }},
	{"day", projections.Text, plain, func(b *booking) any { return &b.day }},
	{"category", projections.Text, plain, func(b *booking) any { return &b.category }}, // paid, returned or recovered
	{"currency", projections.Text, plain, func(b *booking) any { return &b.currency }},
	{"amount", projections.Amount, plain, func(b *booking) any { return &b.amount }},             // negative for the correction of a recovery or a return
	{"as_requested", projections.Integer, plain, func(b *booking) any { return &b.asRequested }}, // 1 for a payment of the record's own amount
}

// book adds the booking of an event that has been applied to its record.
func (w *writer) book(e *projections.Event, r *Record) error {
	effect := domain.EffectOf(e.Body)
	if effect.Category == "" || effect.Is(domain.EffectVoid) {
		return nil
	}
	category, amount := effect.Total()
	currency := string(effect.Net.Currency)
	// A lost payout can take over the record of a refused retry, which may have another amount.
	var asRequested int64
	if category == domain.CategoryPaid && amount == r.Amount && currency == r.Currency {
		asRequested = 1
	}
	if asRequested == 1 && r.PaidDay == r.RequestedDay {
		return nil
	}
	day, err := w.calendar.Day(e)
	w.bookings.Add(booking{int64(e.Position), r.RequestedPosition, amount, asRequested, r.Merchant, r.RequestedDay, day, category, currency})
	return err
}
