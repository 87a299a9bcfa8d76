package orders

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/domain"
)

// sourceTimeout limits one call of the order source: a person is waiting.
const sourceTimeout = 5 * time.Second

// sourceActor is who the log names when an answer of the order source redirects an order.
var sourceActor = domain.Actor{Role: domain.RolePlatform, ID: "order-source"}

// Current returns the facts to decide on, or nil if there is no such order. The order source, if
// there is one, is asked first, and its answer is stored like an update from the platform.
func (s *Handlers) Current(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error) {
	if s.OrderSource == nil {
		return s.Orders.Order(ctx, merchant, orderNo)
	}
	asking, cancel := context.WithTimeout(ctx, sourceTimeout)
	defer cancel()
	facts, err := s.OrderSource(asking, merchant, orderNo)
	if err != nil {
		s.Log.WarnContext(ctx, "api: order source failed", "merchant", merchant, "order", orderNo, "error", route.SafeDetail(err.Error()))
		return nil, fmt.Errorf("order %s: %w", orderNo, route.ErrOrderSource)
	}
	if facts == nil {
		return nil, nil
	}
	if _, err := s.put(ctx, &route.Call{Merchant: merchant, Actor: sourceActor}, orderNo, facts); err != nil {
		return nil, err
	}
	return s.Orders.Order(ctx, merchant, orderNo)
}

// Recheck is Current for a payout that was already requested. The ledger would keep the request's
// facts of an order that is not found, so that is an error here.
func (s *Handlers) Recheck(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error) {
	facts, err := s.Current(ctx, merchant, orderNo)
	if err == nil && facts == nil {
		err = route.NewProblem(http.StatusUnprocessableEntity, string(domain.RuleOrderMissing), "the order source no longer has order "+orderNo, "cancel the payout")
	}
	return facts, err
}
