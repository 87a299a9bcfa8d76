package records

import (
	"context"

	"github.com/amends-ledger/amends/projections"
)

var amounts = projections.List[Record]{
	View: Name, Table: payouts, Sort: latest.Sort, Descending: true,
	Only: []string{"requested_at", "requested_position", "status", "currency", "amount", "recovered"},
	Fields: func(r *Record) []any {
		return []any{&r.RequestedAt, &r.RequestedPosition, &r.Status, &r.Currency, &r.Amount, &r.Recovered}
	},
}

// Amounts calls each for the first limit records of Find, or all if there are fewer.
func Amounts(ctx context.Context, db *projections.DB, f Filter, limit int, each func(status, currency string, minor int64)) error {
	return EachAmount(ctx, db, f, limit, func(r Record) { each(r.Status, r.Currency, r.Amount) })
}

// EachAmount is Amounts with records that have their position, status, currency, amount and recovered amount.
func EachAmount(ctx context.Context, db *projections.DB, f Filter, limit int, each func(Record)) error {
	w, err := f.condition(ctx, db)
	if err != nil {
		return err
	}
	return amounts.First(ctx, db, w, limit, each)
}
