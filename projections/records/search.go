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

var referencing = projections.List[Step]{View: Name, Table: history, Fields: (*Step).fields, Sort: []string{"position"}}

// condition is where with the search, which needs a lookup of its own.
func (f Filter) condition(ctx context.Context, db *projections.DB) (projections.Where, error) {
	w := f.where()
	if f.Search == "" {
		return w, nil
	}
	referenced, err := payoutsWithRailID(ctx, db, f.Search)
	var number, order, external, customer projections.Where
	number.In("payout_no", slices.Compact(append([]string{f.Search, strings.ToUpper(f.Search)}, referenced...)))
	order.Is("order_no", f.Search)
	external.And(numbered)
	external.Is("external", f.Search)
	customer.In("customer", f.SearchCustomers)
	w.Any(number, order, external, customer)
	return w, err
}

// payoutsWithRailID returns the payouts whose payment or return has a provider's reference.
// It reads the history because its rows never change, which the word index requires.
func payoutsWithRailID(ctx context.Context, db *projections.DB, id string) (payouts []string, err error) {
	var w projections.Where
	w.And(hasRailID)
	w.Is("rail_id", id)
	page, err := referencing.Page(ctx, db, w, projections.PageOptions{Limit: maxReferenced})
	if err != nil || len(page.Rows) == 0 {
		return nil, err
	}
	err = db.Read(ctx, Name, func(r *projections.Reader) error {
		for _, step := range page.Rows {
			var of projections.Where
			of.And("requested_position = ?", step.RequestedPosition)
			record, found, err := asLogged.One(r, of)
			if err != nil {
				return err
			}
			if found {
				payouts = append(payouts, record.Payout)
			}
		}
		return nil
	})
	return payouts, err
}
