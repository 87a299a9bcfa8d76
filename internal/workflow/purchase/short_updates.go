package purchase

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/orders"
)

// useLongNumbers gives an update under a short number the number of its stored order, if that has payouts or
// reports. Requests under the short number may have left those, and a second order would be free of them.
func (s *Registry) useLongNumbers(ctx context.Context, merchant string, patches []orders.Patch) error {
	if merchant == "" {
		return nil
	}
	numbers := make([]string, len(patches))
	for i := range patches {
		numbers[i] = patches[i].Facts.ID
	}
	long, err := s.longNumbers(ctx, merchant, numbers...)
	if long == nil {
		return err
	}
	updates := map[string]*domain.OrderFacts{}
	for i := range patches {
		updates[patches[i].Facts.ID] = &patches[i].Facts
	}
	for _, no := range long {
		if updates[no] != nil { // a source that has both numbers has two orders
			continue
		}
		for _, short := range pasted.ShortNumbers(no) {
			if err := s.useLongNumber(ctx, merchant, updates[short], no); err != nil {
				return err
			}
		}
	}
	return nil
}

// useLongNumber does that for one update, which may be nil.
func (s *Registry) useLongNumber(ctx context.Context, merchant string, update *domain.OrderFacts, number string) error {
	if update == nil {
		return nil
	}
	if own, _, err := s.Find(ctx, merchant, update.ID); err != nil || hasOrder(own) {
		return err
	}
	long, _, err := s.Find(ctx, merchant, number)
	if !hasOrder(long) || long[0].ID != number {
		return err
	}
	payouts, err := s.payoutsOn(ctx, merchant, number)
	if payouts == nil && long[0].Reported == nil {
		return err
	}
	same, err := s.IsSameSale(ctx, merchant, update, &long[0].OrderFacts)
	if same {
		update.ID = number
	}
	return err
}
