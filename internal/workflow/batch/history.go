package batch

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/purchase"
	"github.com/amends-ledger/amends/ledger"
)

// orderHistories is what the orders of a dry run have had already. It is zero for a real batch.
type orderHistories struct {
	unpaid unpaidByOrder
	costs  map[string]purchase.Cost
}

func (s Runner) findHistories(ctx context.Context, b *Batch, results []ledger.Result) (h orderHistories, err error) {
	var accepted []*domain.OrderFacts
	for i := range results {
		if facts := acceptedOrder(results[i].Receipt.Events); facts != nil {
			accepted = append(accepted, facts)
		}
	}
	h.costs, err = s.Purchases.Costs(ctx, b.Merchant, accepted)
	if err != nil {
		return h, err
	}
	if h.hasUsedOrder() { // only such an order can have an unpaid payout, so other batches need not wait
		if err := b.AwaitRecords(); err != nil {
			return h, err
		}
	}
	h.unpaid, err = s.findUnpaid(ctx, b.Merchant)
	return h, err
}

func (h orderHistories) hasUsedOrder() bool {
	for _, cost := range h.costs {
		if cost.Used {
			return true
		}
	}
	return false
}

// acceptedOrder returns the order of an accepted request, or nil.
func acceptedOrder(events []domain.Event) *domain.OrderFacts {
	for _, event := range events {
		if e, ok := event.(domain.PayoutRequested); ok {
			return e.Order
		}
	}
	return nil
}

// totalBefore is types.BatchRow.OtherPayouts for the events of a request.
func (h orderHistories) totalBefore(events []domain.Event) *types.Money {
	if h.costs == nil {
		return nil
	}
	facts := acceptedOrder(events)
	if facts == nil || h.costs[facts.ID].Compensated == 0 {
		return nil
	}
	cost := h.costs[facts.ID]
	return workflow.WireMoney(domain.Money{Minor: cost.Compensated, Currency: cost.Currency})
}
