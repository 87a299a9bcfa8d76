package purchase

import (
	"cmp"
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/orders"
)

// A merchant whose request takes a shared order does not take that sale's refund and stop from the others. They limit
// each payout after everything else, and so hide nothing that its own merchant reports.

// takenOrder is such an order, as one of the others reads it.
type takenOrder struct {
	ordercopy.Purchase
	store     ordercopy.Store
	restricts bool // it has a refund or a stop
}

// taken returns the order that another merchant has taken under a number, or nil. Its payouts are those that wait
// under that number, unless they are for other customers.
func (f Finder) taken(ctx context.Context, merchant, number string) (*takenOrder, error) {
	store := ordercopy.StoreOf(f.Orders)
	if store == nil || merchant == "" {
		return nil, nil
	}
	p, err := store.Taken(ctx, merchant, number)
	if p == nil {
		return nil, err
	}
	p.Policy, err = f.policy(ctx, merchant)
	if err != nil {
		return nil, err
	}
	p.Payouts, err = f.requestedLimits(ctx, merchant, []string{number}, func(b *domain.Basis) bool {
		return b.HasOrder && !areTwoCustomers(b.Order.Customer, p.Facts.Customer)
	})
	return &takenOrder{*p, store, store.Narrow(new(domain.OrderFacts), p.Facts, p.Policy)}, err
}

func areTwoCustomers(a, b string) bool { return b != "" && differs(a, b) }

// isSale reports whether a copy is of the order's sale. The copy that took the order may have changed its total.
func (t *takenOrder) isSale(stated *domain.OrderFacts) bool {
	order := t.Facts
	if stated.Customer == "" || stated.Customer != order.Customer {
		return stated.ID == order.ID && stated.SameOrder(order)
	}
	timed := stated.ID == order.ID && !stated.PlacedAt.IsZero() && !order.PlacedAt.IsZero()
	return !timed || stated.PlacedAt.Equal(order.PlacedAt) || stated.Total == order.Total
}

// narrow returns the amounts that leave less, with the firmer stop. A part's amounts cannot be mixed with the whole's.
func (t *takenOrder) narrow(own, by ordercopy.Limits) ordercopy.Limits {
	if by.Total-by.Refunded < own.Total-own.Refunded {
		own.Total, own.Refunded = by.Total, by.Refunded
	}
	firmer := domain.OrderFacts{State: own.State}
	t.store.Narrow(&firmer, &domain.OrderFacts{State: by.State}, t.Policy)
	own.State = firmer.State
	return own
}

// LimitByTaken narrows the facts from Latest by a taken order of their sale, if the merchant has no order. Where they
// overrule it, or are of another sale, it keeps them like KeepCopy. key is "" in a dry run, and known may be nil.
func (s *Registry) LimitByTaken(ctx context.Context, merchant, key string, st Statement, facts, known *domain.OrderFacts) error {
	if known != nil && known.Customer != "" { // a report names nobody
		return nil
	}
	taken, err := s.taken(ctx, merchant, st.Facts.ID)
	if err != nil || taken == nil || taken.Facts.Total.Currency != facts.Total.Currency {
		return err
	}
	order := taken.Facts
	if own, err := s.Orders.Order(ctx, merchant, facts.ID); own != nil || err != nil {
		return err
	}
	switch {
	case areTwoCustomers(st.Facts.Customer, order.Customer):
		return nil
	case !taken.isSale(st.Facts):
		taken.OwnSale = &ordercopy.Purchase{Facts: order}
	case !taken.restricts:
		return nil
	default:
		latest := orders.Latest(st.completed(new(*st.AsWhole(order)), order), order, s.Clock.Now(), taken.Policy)
		latest, err = s.withReports(ctx, taken.TakenBy, latest, order)
		if err != nil {
			return err
		}
		l := taken.narrow(ordercopy.LimitsOf(facts), ordercopy.LimitsOf(latest))
		facts.Total.Minor, facts.Refunded, facts.State = l.Total, domain.Money{Minor: l.Refunded, Currency: facts.Total.Currency}, l.State
		if taken.narrow(l, ordercopy.LimitsOf(order)) == l { // it overrules nothing
			return nil
		}
	}
	if key == "" || checkPayable(st.Facts) != nil || s.isRetry(ctx, merchant, key) {
		return nil
	}
	taken.Now = s.Clock.Now()
	return taken.store.Add(ctx, &taken.Purchase, ledger.PayoutOfKey(merchant, key), facts, st.AsWhole(order))
}

// limitWaitingByTaken adds a taken order's limits to those of the payouts that wait under a number. report is the
// merchant's own, and may be nil. The result is then what carries the limits, if the order narrows any.
func (f Finder) limitWaitingByTaken(ctx context.Context, merchant, number string, report *domain.OrderFacts, limits map[string]ordercopy.Limits) (*domain.OrderFacts, map[string]ordercopy.Limits, error) {
	taken, err := f.taken(ctx, merchant, number)
	if err != nil || taken == nil || !taken.restricts {
		return report, limits, err
	}
	kept, err := taken.store.Limits(ctx, &taken.Purchase)
	if err != nil {
		return nil, nil, err
	}
	all, err := f.requestedLimits(ctx, merchant, []string{number}, func(b *domain.Basis) bool { return b.HasOrder })
	narrowed := false
	for payout, own := range all {
		if l, overruled := limits[payout]; overruled {
			own = l
		} else if report != nil {
			own = taken.narrow(own, ordercopy.LimitsOf(report))
		}
		all[payout] = own
		if requested, mayBeOfSale := taken.Payouts[payout]; mayBeOfSale && kept[payout] != requested {
			all[payout] = taken.narrow(own, cmp.Or(kept[payout], ordercopy.LimitsOf(taken.Facts)))
		}
		narrowed = narrowed || all[payout] != own
	}
	if err != nil || !narrowed {
		return report, limits, err
	}
	order := taken.Facts
	return cmp.Or(report, &domain.OrderFacts{ID: number, Total: order.Total, Refunded: order.Refunded, State: order.State, Supersedes: onlyReported}), all, nil
}
