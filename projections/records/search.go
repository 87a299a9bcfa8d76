package records

import (
	"context"
	"regexp"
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
	Name:    "records_references",
	Columns: referenceColumns.schema(),
	Key:     []string{"position"},
	Indexes: [][]string{{"rail_id"}},
}

type reference struct {
	position       int64
	railID, payout string
}

var referenceColumns = columns[reference]{
	{"position", projections.Integer, plain, func(r *reference) any { return &r.position }},
	{"rail_id", projections.Text, plain, func(r *reference) any { return &r.railID }},
	{"payout_no", projections.Text, plain, func(r *reference) any { return &r.payout }},
}

var referencing = projections.List[reference]{View: Name, Table: references, Fields: referenceColumns.fields, Sort: references.Key}

// condition is where with the chosen keys and the search, which need lookups of their own.
func (f Filter) condition(ctx context.Context, db *projections.DB) (projections.Where, error) {
	w := f.where()
	if err := f.limitToKeys(ctx, db, &w); err != nil {
		return w, err
	}
	if f.Search == "" {
		return w, nil
	}
	customers, err := labelled(ctx, db, f.Search)
	if err != nil {
		return w, err
	}
	var number, order, external, customer, payee, railID projections.Where
	numbers := []string{f.Search, strings.ToUpper(f.Search)}
	railID.And(hasRailID)
	railID.Is("rail_id", f.Search)
	err = referencing.First(ctx, db, railID, maxReferenced, func(r reference) { numbers = append(numbers, r.payout) })
	number.In("payout_no", slices.Compact(numbers))
	order.Is("order_no", f.Search)
	external.And(numbered)
	external.Is("external", f.Search)
	customer.In("customer", append(customers, f.SearchCustomers...))
	payee.In("payee", f.SearchPayees)
	w.Any(number, order, external, customer, payee, railID)
	return w, err
}

// labelText is a customer's label, with or without its hyphen.
var labelText = regexp.MustCompile(`^([0-9A-Z]{4})-?([0-9A-Z]{4})$`)

// labelled returns the pseudonyms that have a search as their label. A label is the first half of a
// pseudonym, so the index of customers finds them.
func labelled(ctx context.Context, db *projections.DB, search string) (customers []string, err error) {
	parts := labelText.FindStringSubmatch(strings.ToUpper(search))
	if parts == nil {
		return nil, nil
	}
	start := "cu_" + parts[1] + parts[2]
	err = db.Read(ctx, Name, func(r *projections.Reader) (err error) {
		query := "SELECT DISTINCT customer FROM " + payouts.Name + " WHERE customer BETWEEN ? AND ?"
		customers, err = projections.Collect(projections.Select(r, func(c *string) []any { return []any{c} }, query, start, start+"ZZZZZZZZ"))
		return err
	})
	return customers, err
}
