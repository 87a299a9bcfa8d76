package purchase

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
	"github.com/amends-ledger/amends/orders"
)

// A merchant whose request takes a shared order does not take that sale's refund and stop from the others.

// takenOrder is such an order, as one of the others reads it.
type takenOrder struct {
	ordercopy.Taken
	store  ordercopy.Store
	policy *domain.Policy
}

// taken returns the order that another merchant has taken under a number, if it has a refund or a stop, or nil.
func (f Finder) taken(ctx context.Context, merchant, number string) (*takenOrder, error) {
	store := ordercopy.StoreOf(f.Orders)
	if store == nil {
		return nil, nil
	}
	order, err := store.Taken(ctx, merchant, number)
	if order == nil {
		return nil, err
	}
	policy, err := f.policy(ctx, merchant)
	if err != nil || !store.Narrow(new(domain.OrderFacts), &order.Facts, policy) {
		return nil, err
	}
	return &takenOrder{*order, store, policy}, nil
}

// with returns what stands for the order under a number: its limits and the merchant's own report, which may be nil.
func (t *takenOrder) with(number string, report *domain.OrderFacts) *domain.OrderFacts {
	both := domain.OrderFacts{ID: number, Total: t.Facts.Total, Refunded: domain.Money{Currency: t.Facts.Total.Currency}}
	if report != nil {
		both = *report
	}
	t.store.Narrow(&both, &t.Facts, t.policy)
	return &both
}

// isSale reports whether a copy is of the order's sale. The copy that took the order may have changed its total.
func (t *takenOrder) isSale(stated *domain.OrderFacts) bool {
	order := &t.Facts
	if stated.Customer == "" || stated.Customer != order.Customer {
		return stated.ID == order.ID && stated.SameOrder(order)
	}
	timed := stated.ID == order.ID && !stated.PlacedAt.IsZero() && !order.PlacedAt.IsZero()
	return !timed || stated.PlacedAt.Equal(order.PlacedAt) || stated.Total == order.Total
}

// LimitByTaken narrows the facts from Latest by a taken order of their sale, if the merchant has no order. It
// returns what replaces known, which may be nil.
func (s *Registry) LimitByTaken(ctx context.Context, merchant string, st Statement, facts, known *domain.OrderFacts) (*domain.OrderFacts, error) {
	if known != nil && known.Customer != "" { // a report names nobody
		return known, nil
	}
	taken, err := s.taken(ctx, merchant, st.Facts.ID)
	if taken == nil || taken.Facts.Total.Currency != facts.Total.Currency {
		return known, err
	}
	if own, err := s.Orders.Order(ctx, merchant, facts.ID); own != nil || err != nil {
		return known, err
	}
	if order := &taken.Facts; taken.isSale(st.Facts) {
		latest := orders.Latest(st.completed(new(*st.AsWhole(order)), order), order, s.Clock.Now(), taken.policy)
		latest, err = s.withReports(ctx, taken.Merchant, latest, order)
		if err != nil {
			return nil, err
		}
		if latest.Total.Minor-latest.Refunded.Minor < facts.Total.Minor-facts.Refunded.Minor {
			facts.Total, facts.Refunded = latest.Total, latest.Refunded
		}
		taken.store.Narrow(facts, &domain.OrderFacts{State: latest.State}, taken.policy)
	}
	known = taken.with(facts.ID, known)
	s.Supersede(ctx, known.ID, facts, known)
	return known, nil
}

// takenForPayout adds the limits of a taken order to the merchant's own report under a number, which may be nil, if
// a payout may be waiting on that sale.
func (f Finder) takenForPayout(ctx context.Context, merchant, number string, report *domain.OrderFacts) (*domain.OrderFacts, error) {
	taken, err := f.taken(ctx, merchant, number)
	if taken == nil {
		return report, err
	}
	mayBeOfSale := func(p *domain.Payout) bool {
		return p.Basis.HasOrder && !differs(p.Basis.Order.Customer, taken.Facts.Customer)
	}
	waits := false
	err = f.Ledger.ViewOrder(ctx, merchant, number, func(m *domain.Merchant) {
		waits = slices.ContainsFunc(openPayouts(m, number), mayBeOfSale)
	})
	if !waits {
		return report, err
	}
	facts := taken.with(number, report)
	facts.Supersedes = onlyReported
	return facts, nil
}
