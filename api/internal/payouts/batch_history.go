package payouts

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/todo"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/records"
)

// ordersPerQuery stays far below the databases' limits on parameters.
const ordersPerQuery = 400

// orderHistories is what the orders of a dry run have had already. It is zero for a real batch.
type orderHistories struct {
	unpaid unpaidByOrder
	totals map[string]int64 // of the paid and open payouts, less what was paid back
}

func (s *Handlers) findHistories(ctx context.Context, c *route.Call, results []ledger.Result) (h orderHistories, err error) {
	var numbers []string
	for i := range results {
		orders, _ := purchaseOf(results[i].Receipt.Events)
		numbers = append(numbers, orders...)
	}
	slices.Sort(numbers)
	h.totals = map[string]int64{}
	for some := range slices.Chunk(slices.Compact(numbers), ordersPerQuery) {
		filter := records.Filter{Merchant: c.Merchant, Order: some[0], Parts: map[string][]string{c.Merchant: some}, Statuses: todo.Standing}
		_, err := records.Each(ctx, s.Views, filter, func(r records.Record) error {
			h.totals[r.OrderNo] += r.Amount - r.Recovered
			return nil
		})
		if err != nil {
			return h, err
		}
	}
	h.unpaid, err = s.findUnpaid(ctx, c.Merchant)
	return h, err
}

// purchaseOf returns the order numbers of an accepted request, and its currency.
func purchaseOf(events []domain.Event) ([]string, domain.Currency) {
	for _, event := range events {
		if e, ok := event.(domain.PayoutRequested); ok && e.Order != nil {
			return append([]string{e.Order.ID}, domain.Each(e.Order.Parts)...), e.Money.Currency
		}
	}
	return nil, ""
}

// totalBefore is types.BatchRow.OtherPayouts for the events of a request.
func (h orderHistories) totalBefore(events []domain.Event) *types.Money {
	if len(h.totals) == 0 {
		return nil
	}
	var total int64
	orders, currency := purchaseOf(events)
	for _, no := range orders {
		total += h.totals[no]
	}
	if total == 0 {
		return nil
	}
	return new(route.Money(total, string(currency)))
}
