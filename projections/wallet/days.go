package wallet

import "github.com/amends-ledger/amends/projections"

// days sums the entries that move money, and the accruals, so that a trial balance reads neither.
var days = &projections.Schema{
	Name: "wallet_days",
	Columns: []projections.Column{
		{Name: "merchant", Type: projections.Text},
		{Name: "day", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
		{Name: "category", Type: projections.Text},
		{Name: "rail", Type: projections.Text},
		{Name: "amount", Type: projections.Amount},
	},
	Key: []string{"merchant", "day", "currency", "category", "rail"},
}

type dayKey struct{ merchant, day, currency, category, rail string }

func (k dayKey) args() []any { return []any{k.merchant, k.day, k.currency, k.category, k.rail} }

type daySum struct {
	dayKey
	amount int64
	at     projections.Instant // of the booking; it is not stored
}

func (d *daySum) fields() []any {
	return []any{&d.merchant, &d.day, &d.currency, &d.category, &d.rail, &d.amount}
}

// sumDays adds what a batch has booked. It comes last, because only applying an event tells its day
// and category.
func (w *writer) sumDays(tx *projections.Tx) error {
	for _, b := range w.unsummed {
		w.days.Want(b.dayKey)
	}
	if err := w.days.Load(tx); err != nil {
		return err
	}
	for _, b := range w.unsummed {
		w.days.Ensure(b.dayKey, daySum{dayKey: b.dayKey}).amount += b.amount
	}
	return nil
}
