package purchase

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// A waiting payout whose copy has overruled the stored details ignores them until they change. An order shows only
// its highest refund and its firmest stop, so the platform can state another without changing it. The stored facts
// therefore note in their own Supersedes what they conceal, and a different note is a change.

type rankingStore interface {
	platformOrders
	reportKeeper
}

func mayConceal(stored *domain.OrderFacts) bool {
	return stored.Refunded.Minor > 0 || !isPayable(domain.OrderState(stored.State))
}

// concealed returns the note of a stored purchase. waiting is what the payouts that have overruled it were decided on.
func (f Finder) concealed(ctx context.Context, merchant string, stored *domain.OrderFacts, waiting []*domain.Basis) (string, error) {
	store, ok := f.Orders.(rankingStore)
	if !ok || !mayConceal(stored) {
		return "", nil
	}
	notes, err := onlyOfStaff(ctx, store, merchant, stored)
	if err != nil || waiting == nil {
		return strings.Join(notes, ","), err
	}
	report, err := store.WithReports(ctx, merchant, &domain.OrderFacts{ID: stored.ID, Total: stored.Total}, time.Time{}, nil)
	if err != nil {
		return "", err
	}
	stops, err := f.stopsPayouts(ctx, merchant, report.State)
	isNews := func(b *domain.Basis) bool { // a payout's copy has ended or included the earlier reports
		return report.Refunded.Minor > b.Order.Refunded || stops && report.State != b.Order.State
	}
	if slices.ContainsFunc(waiting, isNews) {
		notes = append(notes, "report")
	}
	return strings.Join(notes, ","), err
}

// onlyOfStaff notes a stored refund and stop that no update from the platform has confirmed.
func onlyOfStaff(ctx context.Context, store platformOrders, merchant string, stored *domain.OrderFacts) (notes []string, _ error) {
	if stored.Supplied == (domain.OrderSupply{}) {
		return nil, nil
	}
	platform, err := store.PlatformOrder(ctx, merchant, stored.ID)
	platform = cmp.Or(platform, &domain.OrderFacts{})
	if stored.Refunded.Minor > platform.Refunded.Minor {
		notes = append(notes, "refund_of_staff")
	}
	if stored.State != platform.State && !isPayable(domain.OrderState(stored.State)) {
		notes = append(notes, "stop_of_staff")
	}
	return notes, err
}

// noteConcealed gives a stored purchase its note, if a payout under a number has overruled it and is still open.
func (f Finder) noteConcealed(ctx context.Context, merchant, number string, stored *domain.OrderFacts) error {
	if merchant == "" || !mayConceal(stored) {
		return nil
	}
	var waiting []*domain.Basis
	err := f.Ledger.ViewOrder(ctx, merchant, number, func(m *domain.Merchant) {
		for _, p := range openPayouts(m, number) {
			if details, _, _ := strings.Cut(p.Basis.Supersedes, "."); details != "" {
				waiting = append(waiting, p.Basis)
			}
		}
	})
	if err == nil && waiting != nil {
		stored.Supersedes, err = f.concealed(ctx, merchant, stored, waiting)
	}
	return err
}
