// Package purchase answers two questions about an order with its parts: what are its facts, and what has it cost?
//
// [Registry.Current] returns the facts to decide a request on, from the merchant's order source or the stored
// orders, and [Registry.Put] stores them. [Finder] reads only what is stored, and [Finder.Cost] adds up
// a purchase's payouts and refunds.
package purchase

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/ledger"
)

// Finder reads stored orders.
type Finder struct {
	Orders Store // nil in a command that has not opened the orders
	Ledger *ledger.Ledger
}

// Facts returns what to decide on. They go into the log, which cannot be erased, so their parts
// are only the numbers that are kept for ever anyway: those of stored orders, payouts and refunds.
func (f Finder) Facts(ctx context.Context, merchant string, p *orders.Purchase) (*domain.OrderFacts, error) {
	if len(p.Stored) > 0 && merchant != "" { // the policy may have its own word for a refunded part
		var name string
		if err := f.Ledger.View(ctx, merchant, func(m *domain.Merchant) { name = m.Profile.Policy }); err != nil {
			return nil, err
		}
		published, _ := f.Ledger.Policy(name)
		if err := f.countRefunds(ctx, merchant, p, &published.Policy); err != nil {
			return nil, err
		}
	}
	parts := slices.Clone(p.Stored)
	for _, no := range p.Listed {
		used := false
		err := f.Ledger.ViewOrder(ctx, merchant, no, func(m *domain.Merchant) { used = m.Orders[no] != nil })
		if err != nil {
			return nil, err
		}
		if used && no != p.ID && !slices.Contains(parts, no) {
			parts = append(parts, no)
		}
	}
	short, err := f.usedShortNumbers(ctx, merchant, p)
	if err != nil {
		return nil, err
	}
	parts, err = f.withTypedSpellings(ctx, merchant, p, append(parts, short...))
	if err != nil {
		return nil, err
	}
	slices.Sort(parts)
	parts = slices.Compact(parts)
	if p.HasClosedItems() && merchant != "" { // the rules would take only the larger of that refund and the recorded ones
		numbers := append(slices.Clone(parts), p.ID)
		err := f.Ledger.ViewOrders(ctx, merchant, numbers, func(m *domain.Merchant) { p.CountOtherRefunds(m.Purchase(numbers).Refunded) })
		if err != nil {
			return nil, err
		}
	}
	facts := p.OrderFacts
	facts.Parts = domain.Several(parts)
	if err := f.narrowByOtherSpellings(ctx, merchant, &facts); err != nil {
		return nil, err
	}
	return &facts, nil
}

// countRefunds adds up the refunds of a purchase's parts. What one part states and what is recorded for another
// are two refunds, although the rules take only the larger of the two sums.
func (f Finder) countRefunds(ctx context.Context, merchant string, p *orders.Purchase, policy *domain.Policy) error {
	p.CountRefunds(policy)
	stated := p.RefundsOfParts(policy)
	if len(stated) == 0 {
		return nil
	}
	parts := slices.Concat(p.Stored, p.Listed)
	var sum int64
	err := f.Ledger.ViewOrders(ctx, merchant, parts, func(m *domain.Merchant) {
		for _, no := range parts {
			sum += max(stated[no], m.Purchase([]string{no}).Refunded)
		}
	})
	p.CountOtherRefunds(sum)
	return err
}

// Under returns the facts of a purchase for a payout that has another of its numbers.
func Under(number string, facts *domain.OrderFacts) *domain.OrderFacts {
	if facts == nil || facts.ID == number {
		return facts
	}
	parts := append(slices.Clone(domain.Each(facts.Parts)), facts.ID)
	parts = slices.DeleteFunc(parts, func(no string) bool { return no == number })
	slices.Sort(parts)
	renamed := *facts
	renamed.ID, renamed.Parts = number, &parts
	return &renamed
}

// OfPayout returns the facts for a step of a payout that was requested under a number, or nil. It
// is a ledger.Orders.
func (f Finder) OfPayout(ctx context.Context, merchant, number string) (*domain.OrderFacts, error) {
	facts, err := f.storedUnder(ctx, merchant, number)
	if facts != nil {
		err = f.noteLimits(ctx, merchant, number, facts)
	}
	return Under(number, facts), err
}

// storedUnder returns the purchase of the payouts under a number, with its main number, or nil.
func (f Finder) storedUnder(ctx context.Context, merchant, number string) (*domain.OrderFacts, error) {
	all, exact, err := f.findForPayout(ctx, merchant, number)
	if err != nil || len(all) == 0 || !exact && len(all) > 1 {
		return nil, err
	}
	if all[0].OnlyReported {
		all[0].Supersedes = onlyReported
	}
	return f.Facts(ctx, merchant, &all[0])
}

// Counting returns the facts of the stored purchase that counts the payouts under a number. They are nil if none
// does, as for a parcel's number, or if it cannot be read.
func (f Finder) Counting(ctx context.Context, merchant, number string) *domain.OrderFacts {
	all, exact, err := f.findForPayout(ctx, merchant, number)
	if err != nil || !hasOrder(all) {
		return nil
	}
	if !exact && !slices.Contains(all[0].Listed, number) {
		return nil
	}
	return &all[0].OrderFacts
}

// WithParts adds to some numbers all others under which their purchases may have payouts.
func (f Finder) WithParts(ctx context.Context, merchant string, numbers []string) ([]string, error) {
	if f.Orders == nil {
		return numbers, nil
	}
	if some, err := f.Orders.HasOtherNumbers(ctx); err != nil || !some { // an import may have thousands of refunds
		return numbers, err
	}
	all := slices.Clone(numbers)
	for _, number := range numbers {
		found, _, err := f.Orders.Purchases(ctx, merchant, number)
		if err != nil {
			return nil, err
		}
		if len(found) > 0 {
			all = append(all, slices.Concat([]string{found[0].ID}, found[0].Stored, found[0].Listed)...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}
