package purchase

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

// Put checks and stores the facts of one order.
func (s *Registry) Put(ctx context.Context, c Caller, orderNo string, facts *types.OrderFacts) (orders.Merged, error) {
	_, done, err := s.put(ctx, c, types.OrderPut{OrderNo: orderNo, OrderFacts: *facts}, time.Time{})
	return done, err
}

// put is Put that also returns the order's number: a fetched one keeps its stored spelling. fetchedAt is
// zero unless the order is from its source.
func (s *Registry) put(ctx context.Context, c Caller, order types.OrderPut, fetchedAt time.Time) (storedAs string, done orders.Merged, _ error) {
	currency, err := s.currency(ctx, c)
	if err != nil {
		return "", done, err
	}
	if given := order.Total.Currency; currency != "" && !strings.EqualFold(given, string(currency)) {
		return "", done, invalid("total.currency", "must be the merchant's currency, "+string(currency)+"; send the order's amounts in the shop's own currency")
	}
	defer s.Privacy.HoldErasures()()
	patches, _, err := s.orderPatches(ctx, c, []types.OrderPut{order})
	if errors.Is(err, vault.ErrInvalid) {
		return "", done, invalid("order.customer_account", "not a valid customer identifier")
	}
	if err != nil {
		return "", done, err
	}
	patches[0].Facts.FetchedAt = fetchedAt
	if !fetchedAt.IsZero() {
		if err := s.useStoredSpelling(ctx, c.Merchant, &patches[0].Facts); err != nil {
			return "", done, err
		}
	}
	done, err = s.store(ctx, c, patches)
	if err != nil {
		return "", done, err
	}
	s.warnOfRefunds(ctx, c, patches)
	return patches[0].Facts.ID, done, nil
}

// Stored is what became of several orders.
type Stored struct {
	orders.Merged
	Erased, Returned int      // orders that name an erased person: see privacy.ErasedOrders
	OtherCurrency    []string // orders that cannot be paid, because they are not in the merchant's currency
	Preview          []types.OrderPreview
}

// PutAll checks and stores orders, all of them or none.
func (s *Registry) PutAll(ctx context.Context, c Caller, all []types.OrderPut) (done Stored, err error) {
	defer s.Privacy.HoldErasures()()
	patches, erased, err := s.orderPatches(ctx, c, all)
	if err != nil {
		return done, err
	}
	currency, err := s.currency(ctx, c)
	if err != nil {
		return done, err
	}
	done.Merged, err = s.store(ctx, c, patches)
	if err != nil {
		return done, err
	}
	if c.DryRun {
		done.Preview, err = s.preview(ctx, c.Merchant, done.First, all, patches)
	} else {
		s.warnOfRefunds(ctx, c, patches)
	}
	done.Erased, done.Returned = len(erased.Withheld), len(erased.Returned)
	// A shop's export may mix currencies, and its other orders are payable.
	for i := range patches {
		p := &patches[i]
		statesTotal := !slices.Contains(p.Keep, "total") && !slices.Contains(p.Unreadable, "total")
		if currency != "" && statesTotal && p.Facts.Total.Currency != currency {
			done.OtherCurrency = append(done.OtherCurrency, p.Facts.ID)
		}
	}
	return done, err
}

// currency is that of the call's merchant, or "" if it has none: orders may precede their merchant.
func (s *Registry) currency(ctx context.Context, c Caller) (currency domain.Currency, err error) {
	if c.Merchant != "" {
		err = s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { currency = m.Profile.Currency })
	}
	return currency, err
}
