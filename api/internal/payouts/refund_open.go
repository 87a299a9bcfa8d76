package payouts

import (
	"context"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/domain"
)

// refundOpen reports whether a request was decided on an order with a refund in progress.
func (s *Handlers) refundOpen(ctx context.Context, c *route.Call, events []domain.Event) bool {
	for _, e := range events {
		requested, ok := e.(domain.PayoutRequested)
		if !ok || requested.Order == nil {
			continue
		}
		state := domain.OrderState(requested.Order.State)
		switch state {
		case "", domain.OrderPaid, domain.OrderShipped, domain.OrderCompleted: // most requests need no policy
			return false
		}
		if policy, _ := s.OrderPolicy(ctx, c); policy != nil { // the request stands without this remark
			state, _ = policy.ReadOrderState(requested.Order.State)
		}
		return state == domain.OrderRefundOpen
	}
	return false
}
