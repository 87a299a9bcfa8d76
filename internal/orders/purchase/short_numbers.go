package purchase

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// A short number is an order's number without its # or its leading zeros. It may also be the whole number of another
// sale, so the customer or the total has to match. One that is an order of its own keeps its payouts.

// LongOrders returns the stored orders that a stated number may be short for. known is what Stated has returned for it.
func (s *Registry) LongOrders(ctx context.Context, merchant, short string, known *domain.OrderFacts) (all []*domain.OrderFacts, _ error) {
	if known != nil && known.Customer != "" { // the usual stored order
		return nil, nil
	}
	numbers, err := s.Orders.LongNumbers(ctx, merchant, short)
	if numbers == nil {
		return nil, err
	}
	if own, _, err := s.Orders.Purchases(ctx, merchant, short); err != nil || hasOrder(own) {
		return nil, err
	}
	for _, no := range numbers {
		long, err := s.Orders.Order(ctx, merchant, no)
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
// payouts can.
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
	return f.hasPayoutTo(ctx, merchant, long.ID, short.Customer)
}

// SameTimeAndTotal suggests one sale even if the customers differ, since a customer can have two names.
func SameTimeAndTotal(a, b *domain.OrderFacts) bool {
	return !a.PlacedAt.IsZero() && a.PlacedAt.Equal(b.PlacedAt) && a.Total == b.Total
}

// hasPayoutTo reports whether a payout under a number, which counts or has left its customer unpaid, is a customer's.
func (f Finder) hasPayoutTo(ctx context.Context, merchant, number, customer string) (isTheirs bool, _ error) {
	var payouts []string
	err := f.Ledger.ViewOrder(ctx, merchant, number, func(m *domain.Merchant) {
		used := m.Purchase([]string{number})
		for p := range used.OwnPayouts() {
			payouts = append(payouts, p.Payout)
		}
		for _, p := range used.Unpaid {
			payouts = append(payouts, p.Payout)
		}
	})
	if err != nil || customer == "" {
		return false, err
	}
	err = f.Ledger.ViewPayouts(ctx, merchant, payouts, func(m *domain.Merchant) {
		isTheirs = slices.ContainsFunc(payouts, func(no string) bool { return m.Payouts[no] != nil && m.Payouts[no].Customer.Is(customer) })
	})
	return isTheirs, err
}

// IsRespelled reports whether a number has found an order only by gaining a # or by a change of its leading zeros.
func IsRespelled(asked, found string) bool {
	if spellingKey(asked) != spellingKey(found) {
		return false
	}
	return !slices.ContainsFunc(pasted.OrderNumbers(asked), func(cleaned string) bool { return strings.EqualFold(cleaned, found) })
}

// CheckFoundExactly returns an *Ambiguous if LookUp has found an order only by adding a # or changing zeros.
func (s *Registry) CheckFoundExactly(ctx context.Context, merchant, text string, found *domain.OrderFacts) error {
	numbers := numbersOf(found.ID, found)
	i := slices.IndexFunc(numbers, func(no string) bool { return IsRespelled(text, no) })
	if i < 0 || found.ID == text {
		return nil
	}
	for _, number := range pasted.OrderNumbers(text) { // the order may list it, or its shop may know it
		if exact, err := s.lookUpExact(ctx, merchant, number); exact != nil || err != nil {
			return err
		}
	}
	return &Ambiguous{Numbers: numbers[i : i+1], Short: text}
}

// countsFor reports whether what the log has under a short number is of an order: it has that total or that customer.
// A recorded refund has no total.
func (f Finder) countsFor(ctx context.Context, merchant, short string, long *orders.Purchase) (bool, error) {
	used, fitsTotal := false, false
	err := f.Ledger.ViewOrder(ctx, merchant, short, func(m *domain.Merchant) {
		if o := m.Orders[short]; o != nil {
			used, fitsTotal = true, o.Total == 0 || o.Total == long.Total.Minor
		}
	})
	if !used || fitsTotal {
		return used, err
	}
	return f.hasPayoutTo(ctx, merchant, short, long.Customer)
}

// usedShortNumbers returns the short numbers whose payouts and refunds count for a purchase.
func (f Finder) usedShortNumbers(ctx context.Context, merchant string, p *orders.Purchase) (used []string, _ error) {
	if merchant == "" || p.Total.Minor == 0 {
		return nil, nil
	}
	candidates := pasted.ShortNumbers(p.ID)
	for _, part := range p.Stored {
		candidates = append(candidates, pasted.ShortNumbers(part)...)
	}
	for _, short := range slices.DeleteFunc(candidates, func(no string) bool { return no == p.ID }) {
		fits, err := f.countsFor(ctx, merchant, short, p)
		var own []orders.Purchase
		if fits {
			own, _, err = f.Orders.Purchases(ctx, merchant, short)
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

// blockByShortPlaceholder blocks an order while a file's rows wait under one of its short numbers. They may be its
// own, and they hide the payouts and refunds under that number.
func (f Finder) blockByShortPlaceholder(ctx context.Context, merchant string, order *domain.OrderFacts) error {
	for _, short := range pasted.ShortNumbers(order.ID) {
		waiting, err := f.Orders.Order(ctx, merchant, short)
		if err != nil {
			return err
		}
		if orders.IsPlaceholder(waiting) {
			order.State = domain.OrderUnreadable
		}
	}
	return nil
}

// narrowByOtherSpellings gives an order the refund and the stop of the same sale, if an update has stored that a
// second time under a shorter or a longer number. Updates may come under one, and requests under the other.
func (f Finder) narrowByOtherSpellings(ctx context.Context, merchant string, order *domain.OrderFacts) error {
	if err := f.blockByShortPlaceholder(ctx, merchant, order); err != nil || order.Customer == "" {
		return err
	}
	longer, err := f.Orders.LongNumbers(ctx, merchant, order.ID)
	if err != nil {
		return err
	}
	for _, no := range append(longer, pasted.ShortNumbers(order.ID)...) {
		twin, err := f.Orders.Order(ctx, merchant, no)
		if err != nil {
			return err
		}
		if twin == nil || twin.Customer != order.Customer || twin.Total != order.Total {
			continue
		}
		stops, err := f.stopsPayouts(ctx, merchant, twin.State)
		if err != nil {
			return err
		}
		stopped, err := f.stopsPayouts(ctx, merchant, order.State)
		if err != nil {
			return err
		}
		if stops && !stopped {
			order.State = twin.State
		}
		if twin.Refunded.Minor > order.Refunded.Minor {
			order.Refunded = twin.Refunded
		}
	}
	return nil
}

// longPurchase returns the one stored purchase of the payouts and refunds under a short number, or nil.
func (f Finder) longPurchase(ctx context.Context, merchant, short string) (found *orders.Purchase, _ error) {
	numbers, err := f.Orders.LongNumbers(ctx, merchant, short)
	for _, no := range numbers {
		all, _, err := f.Orders.Purchases(ctx, merchant, no)
		fits := false
		if hasOrder(all) {
			fits, err = f.countsFor(ctx, merchant, short, &all[0])
		}
		if fits && all[0].Customer != "" { // another customer's order must not stop a waiting payout
			err = f.Ledger.ViewOrder(ctx, merchant, short, func(m *domain.Merchant) {
				waiting := openPayouts(m, short)
				fits = waiting == nil || slices.ContainsFunc(waiting, func(p *domain.Payout) bool { return p.Customer.Is(all[0].Customer) })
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
