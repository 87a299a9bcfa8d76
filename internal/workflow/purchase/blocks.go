package purchase

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

// keepBlock leaves a purchase blocked, unless the request's copy gives all that could not be read of it.
func (s *Registry) keepBlock(ctx context.Context, merchant string, st Statement, stated, known *domain.OrderFacts) error {
	store := ordercopy.StoreOf(s.Orders)
	if store == nil || known.State != domain.OrderUnreadable {
		return nil
	}
	for _, no := range numbersOf(known.ID, known) {
		stored, err := s.Orders.Order(ctx, merchant, no)
		blocked := stored != nil && stored.State == domain.OrderUnreadable
		if no == st.Facts.ID {
			blocked, err = store.StaysBlocked(ctx, merchant, st.given(), s.Clock.Now())
		}
		if err != nil {
			return err
		}
		if blocked {
			stated.State = domain.OrderUnreadable
		}
	}
	return nil
}
