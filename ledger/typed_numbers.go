package ledger

import (
	"context"

	"github.com/amends-ledger/amends/domain"
)

// TypedNumbers returns a merchant's [domain.Merchant.TypedNumbers]; do not modify them. Every order lookup asks, so
// it waits for the merchant's turn only if some policy has typed_orders, and otherwise returns none.
func (l *Ledger) TypedNumbers(ctx context.Context, merchant string) ([]string, error) {
	for _, p := range *l.policies.Load() {
		if !p.Policy.TypedOrders {
			continue
		}
		var numbers []string
		hasAny := func(m *domain.Merchant) bool { return len(m.TypedNumbers) > 0 }
		if err := l.ViewIf(ctx, merchant, hasAny, func(m *domain.Merchant) { numbers = m.TypedNumbers }); err != nil {
			return nil, err
		}
		return numbers, nil
	}
	return nil, nil
}
