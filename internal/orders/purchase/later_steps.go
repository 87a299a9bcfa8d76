package purchase

import (
	"cmp"
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
)

// findForPayout is Find for the number of a payout. If no order has that, it follows the order's other spelling.
func (f Finder) findForPayout(ctx context.Context, merchant, number string) (all []orders.Purchase, exact bool, err error) {
	all, exact, err = f.Orders.Purchases(ctx, merchant, number)
	if err != nil || hasOrder(all) || merchant == "" {
		return all, exact, err
	}
	spelled, err := f.typedPurchase(ctx, merchant, number)
	if spelled == nil && err == nil {
		spelled, err = f.longPurchase(ctx, merchant, number)
	}
	if err != nil || spelled == nil {
		return all, exact, err
	}
	if len(all) > 0 && !tookOver(&spelled.OrderFacts, &all[0].OrderFacts) {
		spelled.State = cmp.Or(all[0].State, spelled.State)
		spelled.Refunded = domain.Money{Minor: max(spelled.Refunded.Minor, all[0].Refunded.Minor), Currency: spelled.Total.Currency}
	}
	err = f.keepUnmarkedAccount(ctx, merchant, number, &spelled.OrderFacts)
	return []orders.Purchase{*spelled}, true, err
}

// keepUnmarkedAccount gives facts the account that a waiting payout has stated for an unstored order, if an earlier
// release requested it. Those did not mark it in OrderFacts.Supersedes, so the account of the order's long number
// would stop the payout.
func (f Finder) keepUnmarkedAccount(ctx context.Context, merchant, number string, facts *domain.OrderFacts) error {
	stated := ""
	err := f.Ledger.ViewOrder(ctx, merchant, number, func(m *domain.Merchant) {
		for _, p := range openPayouts(m, number) {
			if p.Basis.Supersedes == "" {
				stated = cmp.Or(stated, p.Basis.Order.Payee)
			}
		}
	})
	facts.Payee = cmp.Or(stated, facts.Payee)
	return err
}

func openPayouts(m *domain.Merchant, orderNo string) (open []*domain.Payout) {
	for _, counted := range m.Purchase([]string{orderNo}).Payouts {
		if p := m.Payouts[counted.Payout]; p != nil && p.Basis != nil {
			open = append(open, p)
		}
	}
	return open
}
