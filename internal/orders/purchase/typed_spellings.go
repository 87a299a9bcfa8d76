package purchase

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// An order that an agent has typed may arrive with or without a #, with other leading zeros or in another
// case. Its payouts stay under the typed number, which becomes a part of the stored purchase.

// withTypedSpellings adds to a purchase's parts the other spellings under which its numbers were typed.
func (f Finder) withTypedSpellings(ctx context.Context, merchant string, p *orders.Purchase, parts []string) ([]string, error) {
	if merchant == "" {
		return parts, nil
	}
	typed, err := f.Ledger.TypedNumbers(ctx, merchant)
	for _, no := range typed {
		spells := func(own string) bool {
			return strings.EqualFold(strings.TrimLeft(own, "#0"), strings.TrimLeft(no, "#0"))
		}
		matches := spells(p.ID) || slices.ContainsFunc(p.Stored, spells) || slices.ContainsFunc(p.Listed, spells)
		if !matches || no == p.ID || slices.Contains(parts, no) {
			continue
		}
		others, _, err := f.Orders.Purchases(ctx, merchant, no)
		if err != nil {
			return nil, err
		}
		if !hasOrder(others) { // else it has arrived as it was typed
			parts = append(parts, no)
		}
	}
	return parts, err
}

// typedPurchase returns what has arrived of a typed order under another spelling, or nil. It may be only a report.
func (f Finder) typedPurchase(ctx context.Context, merchant, number string) (*orders.Purchase, error) {
	typed, err := f.Ledger.TypedNumbers(ctx, merchant)
	if !slices.Contains(typed, number) {
		return nil, err
	}
	search := Registry{Finder: f}
	found, err := search.spelledOtherwise(ctx, merchant, number)
	if err != nil || len(found) > 1 {
		return nil, err
	}
	for _, no := range append(found, pasted.ShortNumbers(number)...) {
		all, exact, err := f.Orders.Purchases(ctx, merchant, no)
		if err != nil {
			return nil, err
		}
		isPart := len(all) == 1 && slices.Contains(all[0].Listed, no)
		if exact || isPart {
			return &all[0], nil
		}
	}
	return nil, nil
}

// AddToTyped gives a typed order the payouts, refunds and stop that are known under the spellings of its number.
// text is what the agent has typed.
func (s *Registry) AddToTyped(ctx context.Context, merchant, text string, order *domain.OrderFacts) error {
	typed := pasted.OrderNumber(text)
	p := orders.Purchase{OrderFacts: *order, Listed: append(pasted.ShortNumbers(order.ID), typed)}
	if strings.TrimPrefix(typed, "#") != strings.TrimPrefix(order.ID, "#") { // its zeros are a guess, so a refund may yet come without them
		p.Stored = []string{typed}
	}
	report, err := s.reported(ctx, merchant, append([]string{order.ID}, p.Listed...))
	if err != nil {
		return err
	}
	if report != nil { // the platform outranks what an agent types
		p.State, p.Refunded, p.Total.Minor = report.State, report.Refunded, min(p.Total.Minor, report.Total.Minor)
		p.Listed = append(p.Listed, numbersOf(report.ID, report)...)
		p.Supersede(report)
	}
	facts, err := s.Facts(ctx, merchant, &p)
	if err == nil {
		*order = *facts
	}
	return err
}
