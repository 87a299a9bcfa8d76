package purchase

import (
	"context"
	"slices"
)

// Numbers returns those of the stored purchase that counts the payouts under a number, or nil if none does.
func (f Finder) Numbers(ctx context.Context, merchant, number string) ([]string, error) {
	if f.Orders == nil {
		return nil, nil
	}
	all, _, err := f.findForPayout(ctx, merchant, number)
	if err != nil || !hasOrder(all) {
		return nil, err
	}
	facts, err := f.Facts(ctx, merchant, &all[0])
	if err != nil {
		return nil, err
	}
	numbers := numbersOf(facts.ID, facts)
	if !slices.Contains(numbers, number) && !slices.Contains(all[0].Listed, number) { // such as a parcel's
		return nil, nil
	}
	return numbers, nil
}
