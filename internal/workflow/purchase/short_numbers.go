package purchase

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/orders"
)

// A short number is an order's number without its # or its leading zeros. It may also be the whole number of another
// sale, so the customer or the total has to match. One that is an order of its own is never another's.

// speller is an Orders that finds the long forms of a number.
type speller interface {
	LongNumbers(ctx context.Context, merchant string, short ...string) ([]string, error)
}

func (f Finder) longNumbers(ctx context.Context, merchant string, short ...string) ([]string, error) {
	if store, ok := f.Orders.(speller); ok {
		return store.LongNumbers(ctx, merchant, short...)
	}
	return nil, nil
}

// LongOrders returns the stored orders that a stated number may be short for. known is what Stated has returned for it.
func (f Finder) LongOrders(ctx context.Context, merchant, short string, known *domain.OrderFacts) (all []*domain.OrderFacts, _ error) {
	if known != nil && known.Customer != "" { // the usual stored order
		return nil, nil
	}
	numbers, err := f.longNumbers(ctx, merchant, short)
	if numbers == nil {
		return nil, err
	}
	if own, _, err := f.Find(ctx, merchant, short); err != nil || hasOrder(own) {
		return nil, err
	}
	for _, no := range numbers {
		long, err := f.Orders.Order(ctx, merchant, no)
		if err != nil {
			return nil, err
		}
		if long != nil {
			all = append(all, long)
		}
	}
	return all, nil
}

// IsSameSale reports whether facts under a short number are of a stored order. If that names no customer, its
// payouts can: one may have been requested under the short number, before a total changed.
func (f Finder) IsSameSale(ctx context.Context, merchant string, short, long *domain.OrderFacts) (bool, error) {
	if short.Customer != "" && long.Customer != "" {
		return short.Customer == long.Customer, nil
	}
	namesSomebody := short.Customer != "" || short.Payee != ""
	otherAccount := namesSomebody && long.Payee != "" && long.Payee != short.Payee
	fitsByTotal := short.SameOrder(long) && !otherAccount
	if fitsByTotal || SameTimeAndTotal(short, long) {
		return true, nil
	}
	payouts, err := f.payoutsOn(ctx, merchant, long.ID)
	if payouts == nil || short.Customer == "" {
		return false, err
	}
	isTheirs := false
	err = f.Ledger.ViewPayouts(ctx, merchant, payouts, func(m *domain.Merchant) {
		isTheirs = slices.ContainsFunc(payouts, func(no string) bool { return m.Payouts[no] != nil && m.Payouts[no].Customer.Is(short.Customer) })
	})
	return isTheirs, err
}

// SameTimeAndTotal suggests one sale even if the customers differ, since a customer can have two names.
func SameTimeAndTotal(a, b *domain.OrderFacts) bool {
	return !a.PlacedAt.IsZero() && a.PlacedAt.Equal(b.PlacedAt) && a.Total == b.Total
}

// payoutsOn returns the payouts under a number that count, or have left their customer unpaid.
func (f Finder) payoutsOn(ctx context.Context, merchant, number string) (payouts []string, err error) {
	err = f.Ledger.ViewOrder(ctx, merchant, number, func(m *domain.Merchant) {
		used := m.Orders[number]
		if used == nil {
			return
		}
		for p := range used.OwnPayouts() {
			payouts = append(payouts, p.Payout)
		}
		for _, p := range used.Unpaid {
			payouts = append(payouts, p.Payout)
		}
	})
	return payouts, err
}

// IsRespelled reports whether a number has found an order only by gaining a # or by a change of its leading zeros.
func IsRespelled(asked, found string) bool {
	if spellingKey(asked) != spellingKey(found) {
		return false
	}
	return !slices.ContainsFunc(pasted.OrderNumbers(asked), func(cleaned string) bool { return strings.EqualFold(cleaned, found) })
}

// fitsTotal reports whether what the log has under a short number, which may be nil, can be of an order. A recorded
// refund has no total.
func fitsTotal(used *domain.Order, long *domain.OrderFacts) bool {
	return used != nil && (used.Total == 0 || used.Total == long.Total.Minor)
}

// BookedOn returns the long numbers on which requests for a short number may have been booked. There are none if
// it is an order of its own, or has been used for another total.
func (f Finder) BookedOn(ctx context.Context, merchant, short string) (booked []string, _ error) {
	candidates, err := f.LongOrders(ctx, merchant, short, nil)
	for _, long := range candidates {
		err = f.Ledger.ViewOrder(ctx, merchant, short, func(m *domain.Merchant) {
			if used := m.Orders[short]; used == nil || fitsTotal(used, long) {
				booked = append(booked, long.ID)
			}
		})
		if err != nil {
			return nil, err
		}
	}
	return booked, err
}

// usedShortNumbers returns the short numbers whose payouts and refunds count for a purchase.
func (f Finder) usedShortNumbers(ctx context.Context, merchant string, p *orders.Purchase) (used []string, _ error) {
	if merchant == "" || p.Total.Minor == 0 {
		return nil, nil
	}
	for _, short := range pasted.ShortNumbers(p.ID) {
		fits := false
		err := f.Ledger.ViewOrder(ctx, merchant, short, func(m *domain.Merchant) { fits = fitsTotal(m.Orders[short], &p.OrderFacts) })
		var own []orders.Purchase
		if fits {
			own, _, err = f.Find(ctx, merchant, short)
		}
		if err != nil {
			return nil, err
		}
		if fits && !hasOrder(own) {
			used = append(used, short)
		}
	}
	return used, nil
}

// longPurchase returns the one stored purchase of the payouts and refunds under a short number, or nil. The customer of
// a waiting payout decides, and otherwise the total.
func (f Finder) longPurchase(ctx context.Context, merchant, short string) (found *orders.Purchase, _ error) {
	numbers, err := f.longNumbers(ctx, merchant, short)
	for _, no := range numbers {
		all, _, err := f.Find(ctx, merchant, no)
		fits := false
		if hasOrder(all) {
			err = f.Ledger.ViewOrder(ctx, merchant, short, func(m *domain.Merchant) {
				fits = fitsTotal(m.Orders[short], &all[0].OrderFacts)
				if waiting := openPayouts(m, short); waiting != nil && all[0].Customer != "" {
					fits = slices.ContainsFunc(waiting, func(p *domain.Payout) bool { return p.Customer.Is(all[0].Customer) })
				}
			})
		}
		if err != nil {
			return nil, err
		}
		if fits && found != nil {
			return nil, nil
		}
		if fits {
			found = &all[0]
		}
	}
	return found, err
}
