package privacy

import (
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
)

// An item is free text, such as an engraved name, and a tracking number leads to an address. So an
// order's item and other numbers are erased with its customer.

// Item is an order's item and its articles as a merchant may see them. A shared order keeps its item until all
// merchants have erased the customer.
func (s *Service) Item(ctx context.Context, merchant string, o *orders.Found) (item string, articles *[]string, err error) {
	err = s.CheckNotErased(ctx, merchant, o.Customer)
	if errors.Is(err, ErrErased) {
		return "", nil, nil
	}
	return article.Summary(o.Item), domain.Several(article.Split(o.Item)), err
}

// Numbers are an order's other and tracking numbers, as a merchant may see them.
func (s *Service) Numbers(ctx context.Context, merchant string, o *orders.Found) (other, tracking *[]string, err error) {
	if o.OtherNumbers == nil && o.TrackingNumbers == nil {
		return nil, nil, nil
	}
	err = s.CheckNotErased(ctx, merchant, o.Customer)
	if errors.Is(err, ErrErased) {
		return nil, nil, nil
	}
	return o.OtherNumbers, o.TrackingNumbers, err
}

// eraseItems removes the items of a customer's orders that no merchant may see any more. An order
// that names no customer belongs to whoever was paid for it.
func (s *Service) eraseItems(ctx context.Context, h *holdings) error {
	if h.kind != vault.Customer {
		return nil
	}
	var erased []orders.Found
	for _, r := range h.records {
		holders, err := s.holders(ctx, r.merchant, r.pseudonym)
		switch {
		case err != nil || len(holders) > 0:
		case r.order != nil:
			erased = append(erased, *r.order)
		case r.payout.OrderNo != "":
			err = s.eachOrder(ctx, orders.Query{Merchant: r.merchant, Number: r.payout.OrderNo}, func(o orders.Found) error {
				if o.Customer == "" {
					erased = append(erased, o)
				}
				return nil
			})
		}
		if err != nil {
			return err
		}
	}
	if len(erased) == 0 {
		return nil
	}
	return s.o.Orders.EraseItems(ctx, erased)
}

// repeatItemErasures is for orders that are older than the vault, or that an earlier release left.
func (s *Service) repeatItemErasures(ctx context.Context, all []erasure) error {
	customers := slices.DeleteFunc(pseudonymsIn(all), func(p string) bool { return KindOf(p) != vault.Customer })
	for some := range slices.Chunk(customers, workflow.PageSize) {
		h, err := s.holdingsOf(ctx, some)
		if err == nil {
			err = s.eraseItems(ctx, h)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// itemIsBack reports whether a merchant's own order has an item although its customer was erased.
func (s *Service) itemIsBack(ctx context.Context, last lastErasure) (back bool) {
	// A damaged order must not prevent a start; fsck reports it.
	_ = s.eachOrder(ctx, orders.Query{Merchant: last.Merchant, Customers: []string{last.Pseudonym}}, func(o orders.Found) error {
		personal := o.Item != "" || o.OtherNumbers != nil || o.TrackingNumbers != nil
		back = back || o.Merchant != "" && personal
		return nil
	})
	return back
}
