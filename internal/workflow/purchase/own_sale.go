package purchase

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

// A copy that does not fit the shared order with its number is of the merchant's own sale: see isSameOrder. What
// other merchants' requests state of the shared order does not limit it.

// forOwnSale returns a Finder that ignores other merchants' requests.
func (f Finder) forOwnSale(merchant string) Finder {
	if store := ordercopy.StoreOf(f.Orders); store != nil {
		f.Orders = store.ForOwnSale(merchant)
	}
	return f
}

// latestOfOwnSale is Latest for such a copy. Under another of the shared order's numbers, it may also be a part of
// that order whose customer has two names. It counts for the shared order then, and has the limits of both.
func (s *Registry) latestOfOwnSale(ctx context.Context, merchant string, st Statement, shared *domain.OrderFacts) (*domain.OrderFacts, error) {
	own := s.forOwnSale(merchant)
	store, ok := own.Orders.(reportKeeper)
	if !ok {
		return st.AsWhole(shared), nil
	}
	policy, err := s.policy(ctx, merchant)
	if err != nil {
		return nil, err
	}
	sale, err := store.WithReports(ctx, merchant, st.Facts, s.Clock.Now(), policy)
	if err != nil || sale.ID == shared.ID {
		return sale, err
	}
	known, err := own.storedUnder(ctx, merchant, shared.ID)
	if err != nil {
		return nil, err
	}
	known = cmp.Or(known, shared) // another merchant may just have taken the order over
	whole, err := store.WithReports(ctx, merchant, Statement{st.Body, sale}.AsWhole(known), s.Clock.Now(), policy)
	if err == nil && sale.Total.Minor-sale.Refunded.Minor < whole.Total.Minor-whole.Refunded.Minor {
		whole.Total, whole.Refunded = sale.Total, sale.Refunded
	}
	return whole, err
}

// addOwnSale sets the OwnSale of the purchase under a number, if that is shared.
func (f Finder) addOwnSale(ctx context.Context, p *ordercopy.Purchase, number string) error {
	shared, err := f.Orders.Order(ctx, "", p.Facts.ID)
	if shared == nil {
		return err
	}
	own := f.forOwnSale(p.Merchant)
	facts, err := own.storedUnder(ctx, p.Merchant, number)
	if facts != nil {
		p.OwnSale, err = own.waitingPurchase(ctx, p.Merchant, facts, p.Payouts)
	}
	return err
}

// waitsOnlyForOthers reports whether payouts wait under a number, and all for other customers than a stored order's.
// It recognizes the own sales that an earlier release has requested, which have no waiting copy.
func (f Finder) waitsOnlyForOthers(ctx context.Context, merchant, number string, stored *domain.OrderFacts) (only bool, _ error) {
	mayBeTheirs := func(p *domain.Payout) bool { return !differs(p.Basis.Order.Customer, stored.Customer) }
	err := f.Ledger.ViewOrder(ctx, merchant, number, func(m *domain.Merchant) {
		waiting := openPayouts(m, number)
		only = waiting != nil && !slices.ContainsFunc(waiting, mayBeTheirs)
	})
	return only, err
}
