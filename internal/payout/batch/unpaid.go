package batch

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// unpaidByOrder has the numbers of a merchant's unpaid payouts, newest first, under their orders.
type unpaidByOrder map[string][]string

// findUnpaid reads all of them, because a query for each row of a batch would cost more.
func (s Runner) findUnpaid(ctx context.Context, merchant string) (unpaidByOrder, error) {
	all := unpaidByOrder{}
	filter := records.Filter{Merchant: merchant, Unpaid: true, Now: s.Clock.Now()}
	options := projections.PageOptions{Limit: projections.MaxPage}
	for {
		page, err := records.Find(ctx, s.Views, filter, options)
		if err != nil {
			return nil, err
		}
		for i := range page.Rows {
			if r := &page.Rows[i]; r.OrderNo != "" {
				all[r.OrderNo] = append(all[r.OrderNo], r.Payout)
			}
		}
		if page.Next == "" {
			return all, nil
		}
		options.Cursor = page.Next
	}
}

// unnamedBy is types.BatchRow.Unpaid for the events of a request.
func (all unpaidByOrder) unnamedBy(events []domain.Event) *[]string {
	if len(all) == 0 || len(events) == 0 {
		return nil
	}
	e, ok := events[0].(domain.PayoutRequested)
	if !ok || e.Replaces != "" || e.Order == nil {
		return nil
	}
	unpaid := slices.Clone(all[e.Order.ID])
	for _, part := range domain.Each(e.Order.Parts) {
		unpaid = append(unpaid, all[part]...)
	}
	unpaid = slices.DeleteFunc(unpaid, func(no string) bool { return slices.Contains(domain.Each(e.AdditionalTo), no) })
	return domain.Several(unpaid[:min(len(unpaid), domain.MaxAdditionalTo)])
}
