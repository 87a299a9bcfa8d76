package batch

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/workflow"
)

// orderHistories is what the orders of a dry run have had already. It is zero for a real batch.
type orderHistories struct {
	unpaid unpaidByOrder
	costs  map[string]purchase.Cost
}

func hasUsedOrder(costs map[string]purchase.Cost) bool {
	for _, cost := range costs {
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
