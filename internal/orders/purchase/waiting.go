package purchase

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
)

// onlyReported is the first line of Supersedes in the stored facts of a later step, if they are no order.
const onlyReported = "reported\n"

// limitsOfWaiting returns, for each payout that waits under a number with a copy of its own, the strictest of that
// and the stored purchase.
func (f Finder) limitsOfWaiting(ctx context.Context, merchant, number string, stored *domain.OrderFacts) (limits map[string]*domain.OrderFacts, _ error) {
	if merchant == "" || !stored.FetchedAt.IsZero() { // fetched details always apply
		return nil, nil
	}
	limits = map[string]*domain.OrderFacts{}
	err := f.Ledger.ViewOrder(ctx, merchant, number, func(m *domain.Merchant) {
		for _, p := range openPayouts(m, number) {
			if was, in := &p.Basis.Order, stored.Total.Currency; p.Basis.Supersedes != "" {
				limits[p.No] = &domain.OrderFacts{Total: domain.Money{Minor: was.Total, Currency: in}, Refunded: domain.Money{Minor: was.Refunded, Currency: in}}
			}
		}
	})
	ofPart := spellingKey(number) != spellingKey(stored.ID)
	for payout, stated := range limits { // a copy's stop is in the stored state, until an update ends it
		if ofPart { // its total may be from before the main order listed it
			stated.Total = stored.Total
		}
		limits[payout] = orders.Strictest(stored, stated, nil)
	}
	return limits, err
}

// noteLimits gives a stored purchase those limits. Their format is in domain/order_limits.go.
func (f Finder) noteLimits(ctx context.Context, merchant, number string, stored *domain.OrderFacts) error {
	limits, err := f.limitsOfWaiting(ctx, merchant, number, stored)
	var lines []string
	for _, payout := range slices.Sorted(maps.Keys(limits)) {
		l := limits[payout]
		lines = append(lines, fmt.Sprintf("%s %d %d %q", payout, l.Total.Minor, l.Refunded.Minor, l.State))
	}
	stored.Supersedes += strings.Join(lines, "\n")
	return err
}

// OfWaiting returns the stored purchase of a payout under a number, or nil. If the payout's copy is stricter, the
// result has its total and refund.
func (f Finder) OfWaiting(ctx context.Context, merchant, number, payout string) (_ *domain.OrderFacts, stricter bool, _ error) {
	facts, err := f.storedUnder(ctx, merchant, number)
	if facts == nil {
		return nil, false, err
	}
	limits, err := f.limitsOfWaiting(ctx, merchant, number, facts)
	if l := limits[payout]; l != nil {
		stricter = l.Total != facts.Total || l.Refunded.Minor != facts.Refunded.Minor
		facts.Total, facts.Refunded = l.Total, l.Refunded
	}
	return Under(number, facts), stricter, err
}
