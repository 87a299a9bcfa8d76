package payouts

import (
	"context"

	"github.com/amends-ledger/amends/domain"
)

// refundOpen reports whether a request was decided on an order with a refund in progress.
func (s *Handlers) refundOpen(ctx context.Context, merchant string, events []domain.Event) bool {
	for _, e := range events {
		if requested, ok := e.(domain.PayoutRequested); ok {
			return s.Preparer.HasOpenRefund(ctx, merchant, requested.Order)
		}
	}
	return false
}

// refundOpenNow is for those who confirm or approve: a refund may have begun since the request.
// It reads the stored order, so that an order source cannot delay a list.
func (s *Handlers) refundOpenNow(ctx context.Context, merchant, orderNo string) bool {
	if s.Orders == nil || orderNo == "" {
		return false
	}
	order, err := s.Orders.Order(ctx, merchant, orderNo)
	return err == nil && s.Preparer.HasOpenRefund(ctx, merchant, order) // the next step reports an unreadable order
}
