package payouts

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
)

// platformOrders is an Orders that keeps the platform's facts beneath those from staff, and
// corrections by hand above both.
type platformOrders interface {
	PlatformOrder(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)
	WithCorrections(ctx context.Context, merchant string, stated *domain.OrderFacts, now time.Time, policy *domain.Policy) (*domain.OrderFacts, error)
}

// latestFacts weighs facts that the platform states in a request against those that are stored.
func (s *Handlers) latestFacts(ctx context.Context, c *route.Call, stated, known *domain.OrderFacts) (_ *domain.OrderFacts, err error) {
	fromStaff := known.Supplied != domain.OrderSupply{}
	var policy *domain.Policy
	if fromStaff || stated.State != known.State {
		if policy, err = s.OrderPolicy(ctx, c); err != nil {
			return nil, err
		}
	}
	store, ok := s.Orders.(platformOrders)
	if ok {
		if stated, err = store.WithCorrections(ctx, c.Merchant, stated, s.Clock.Now(), policy); err != nil {
			return nil, err
		}
	}
	if fromStaff {
		known = nil
		if ok {
			known, err = store.PlatformOrder(ctx, c.Merchant, stated.ID)
		}
	}
	if known == nil || !stated.SameOrder(known) {
		return stated, err
	}
	return orders.Latest(stated, known, s.Clock.Now(), policy), nil
}
