package purchase

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

// keepBlock leaves a purchase blocked, unless the request's copy gives all that could not be read of it. A copy that
// does, and omits its state, gets the main order's, which the block has hidden.
func (s *Registry) keepBlock(ctx context.Context, merchant string, st Statement, stated, known *domain.OrderFacts) error {
	store := ordercopy.StoreOf(s.Orders)
	if store == nil || known.State != domain.OrderUnreadable {
		return nil
	}
	for _, no := range numbersOf(known.ID, known) {
		stored, err := s.Orders.Order(ctx, merchant, no)
		if err != nil {
			return err
		}
		if stored == nil {
			continue
		}
		state, overruled := stored.State, false
		if state == domain.OrderUnreadable && no == st.Facts.ID {
			state, err = store.StateBehindBlock(ctx, merchant, st.given(), s.Clock.Now())
			overruled = true
		}
		if err != nil || state == domain.OrderUnreadable {
			stated.State = domain.OrderUnreadable
			return err
		}
		mayGetState := overruled || isPayable(domain.OrderState(stated.State))
		if no == known.ID && st.Facts.State == "" && mayGetState {
			stated.State = state
		}
	}
	return nil
}
