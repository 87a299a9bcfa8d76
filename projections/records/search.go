package records

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/projections"
)

// maxReferenced limits the payouts that one provider reference finds. Providers number
// their transfers uniquely, so more than one is a coincidence between providers.
const maxReferenced = 100

// references has the providers' references that are not a record's rail_id: those of returns, and
// any that a later payment has replaced.
var references = &projections.Schema{
	Name: "records_references",
	Columns: []projections.Column{
		{Name: "position", Type: projections.Integer},
		{Name: "rail_id", Type: projections.Text},
		{Name: "payout_no", Type: projections.Text},
	},
	Key:     []string{"position"},
	Indexes: [][]string{{"rail_id"}},
}

type reference struct {
	position       int64
	railID, payout string
}

func (r *reference) fields() []any { return []any{&r.position, &r.railID, &r.payout} }

var referencing = projections.List[reference]{View: Name, Table: references, Fields: (*reference).fields, Sort: references.Key}

// condition is where with the search, which needs a lookup of its own.
func (f Filter) condition(ctx context.Context, db *projections.DB) (projections.Where, error) {
	w := f.where()
	if f.Search == "" {
		return w, nil
	}
	var number, order, external, customer, railID projections.Where
	numbers := []string{f.Search, strings.ToUpper(f.Search)}
	railID.And(hasRailID)
	railID.Is("rail_id", f.Search)
	err := referencing.First(ctx, db, railID, maxReferenced, func(r reference) { numbers = append(numbers, r.payout) })
	number.In("payout_no", slices.Compact(numbers))
	order.Is("order_no", f.Search)
	external.And(numbered)
	external.Is("external", f.Search)
	customer.In("customer", f.SearchCustomers)
	w.Any(number, order, external, customer, railID)
	return w, err
}
