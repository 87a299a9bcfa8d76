package purchase

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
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

// concealed returns the note of a stored purchase, or "".
func (f Finder) concealed(ctx context.Context, merchant string, stored *domain.OrderFacts) (string, error) {
	store, ok := f.Orders.(rankingStore)
	if !ok || !mayConceal(stored) {
		return "", nil
	}
	note, err := onlyOfStaff(ctx, store, merchant, stored)
	if err != nil {
		return "", err
	}
	report, err := store.WithReports(ctx, merchant, &domain.OrderFacts{ID: stored.ID, Total: stored.Total}, time.Time{}, nil)
	if err != nil {
		return "", err
	}
	stops, err := f.stopsPayouts(ctx, merchant, report.State)
	if !stops {
		report.State = ""
	}
	if stops || report.Refunded.Minor > 0 {
		sum := sha256.Sum256(fmt.Appendf(nil, "%d %s", report.Refunded.Minor, report.State)) // a state may fill the field
		note += fmt.Sprintf(".%x", sum[:8])
	}
	return note, err
}

// onlyOfStaff names the stored refund and stop that no update from the platform has confirmed.
func onlyOfStaff(ctx context.Context, store platformOrders, merchant string, stored *domain.OrderFacts) (string, error) {
	if stored.Supplied == (domain.OrderSupply{}) {
		return "", nil
	}
	platform, err := store.PlatformOrder(ctx, merchant, stored.ID)
	platform = cmp.Or(platform, &domain.OrderFacts{})
	var names []string
	if stored.Refunded.Minor > platform.Refunded.Minor {
		names = append(names, "refund")
	}
	if stored.State != platform.State && !isPayable(domain.OrderState(stored.State)) {
		names = append(names, "stop")
	}
	return strings.Join(names, ","), err
}

// noteConcealed gives a stored purchase its note, if a payout under a number has overruled it and is still open.
func (f Finder) noteConcealed(ctx context.Context, merchant, number string, stored *domain.OrderFacts) error {
	if merchant == "" || !mayConceal(stored) {
		return nil
	}
	overruled := false
	err := f.Ledger.ViewOrder(ctx, merchant, number, func(m *domain.Merchant) {
		overruled = slices.ContainsFunc(openPayouts(m, number), func(p *domain.Payout) bool { return p.Basis.Supersedes != "" })
	})
	if overruled {
		stored.Supersedes, err = f.concealed(ctx, merchant, stored)
	}
	return err
}
