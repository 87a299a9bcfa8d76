package records

import (
	"context"

	"github.com/amends-ledger/amends/projections"
)

var (
	amountColumns = recordColumns.only("requested_at", "requested_position", "status", "currency", "amount", "recovered")

	amounts = projections.List[Record]{
		View: Name, Table: payouts, Sort: latest.Sort, Descending: true, Only: amountColumns.names(), Fields: amountColumns.fields,
	}
)

// EachAmount calls each for the first limit records of Find. They have only their position, status, currency, amount and recovered amount.
func EachAmount(ctx context.Context, db *projections.DB, f Filter, limit int, each func(Record)) error {
	w, err := f.condition(ctx, db)
	if err != nil {
		return err
	}
	return amounts.First(ctx, db, w, limit, each)
}
