package purchase

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/orders"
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
		others, _, err := f.Find(ctx, merchant, no)
		if err != nil {
			return nil, err
		}
		if !hasOrder(others) { // else it has arrived as it was typed
			parts = append(parts, no)
		}
	}
	return parts, err
}

// findForPayout is Find for the number of a payout, which may be a typed spelling.
func (f Finder) findForPayout(ctx context.Context, merchant, number string) (all []orders.Purchase, exact bool, err error) {
	all, exact, err = f.Find(ctx, merchant, number)
	if err != nil || hasOrder(all) || merchant == "" {
		return all, exact, err
	}
	typed, err := f.Ledger.TypedNumbers(ctx, merchant)
	if !slices.Contains(typed, number) {
		return all, exact, err
	}
	search := Registry{Finder: f}
	found, err := search.spelledOtherwise(ctx, merchant, number)
	if err != nil || len(found) > 1 {
		return all, exact, err
	}
	found = append(found, strings.TrimPrefix(number, "#")) // that search leaves out the bare number, which LookUp tries before it
	spelled, stored, err := f.Find(ctx, merchant, found[0])
	if len(spelled) == 0 {
		return all, exact, err
	}
	return spelled, stored, err
}
