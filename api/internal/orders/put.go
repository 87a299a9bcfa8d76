package orders

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/vault"
)

// put checks and stores the facts of one order. fetchedAt is zero unless they are from its source.
func (s *Handlers) put(ctx context.Context, c *route.Call, orderNo string, facts *types.OrderFacts, fetchedAt time.Time) (*orderStored, error) {
	_, stored, err := s.putOrder(ctx, c, orderNo, facts, fetchedAt)
	return stored, err
}

// putOrder is put that also returns the order's number: a fetched one keeps its stored spelling.
func (s *Handlers) putOrder(ctx context.Context, c *route.Call, orderNo string, facts *types.OrderFacts, fetchedAt time.Time) (storedAs string, _ *orderStored, _ error) {
	currency, err := s.currency(ctx, c)
	if err != nil {
		return "", nil, err
	}
	if given := facts.Total.Currency; currency != "" && !strings.EqualFold(given, string(currency)) {
		return "", nil, route.BadRequest("body.total.currency", "must be the merchant's currency, "+string(currency)+"; send the order's amounts in the shop's own currency")
	}
	defer s.Privacy.HoldErasures()()
	patches, _, err := s.orderPatches(ctx, c, []types.OrderPut{{OrderNo: orderNo, OrderFacts: *facts}})
	if errors.Is(err, vault.ErrInvalid) {
		return "", nil, route.BadRequest("body.order.customer_account", "not a valid customer identifier")
	}
	if err != nil {
		return "", nil, err
	}
	patches[0].Facts.FetchedAt = fetchedAt
	if !fetchedAt.IsZero() {
		if err := s.useStoredSpelling(ctx, c.Merchant, &patches[0].Facts); err != nil {
			return "", nil, err
		}
	}
	done, err := s.store(ctx, c, patches)
	if err != nil {
		return "", nil, err
	}
	s.warnOfRefunds(ctx, c, patches)
	return patches[0].Facts.ID, resultOf(&done), nil
}

// orderStored is the response to put-order.
type orderStored struct {
	Result string `header:"Order-Result" enum:"applied,ignored,protected" doc:"ignored: the stored order is newer. protected: applied, except that the order keeps a refund or state that only a newer update can undo"`
}

func resultOf(done *orders.Merged) *orderStored {
	switch {
	case done.Older > 0:
		return &orderStored{"ignored"}
	case len(done.Protected) > 0:
		return &orderStored{"protected"}
	}
	return &orderStored{"applied"}
}

// currency is that of the call's merchant, or "" if it has none: orders may precede their merchant.
func (s *Handlers) currency(ctx context.Context, c *route.Call) (currency domain.Currency, err error) {
	if c.Merchant != "" {
		err = s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { currency = m.Profile.Currency })
	}
	return currency, err
}
