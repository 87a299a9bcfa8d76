package purchase

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/orderno"
	"github.com/amends-ledger/amends/internal/text/oneline"
)

// OrderNumber returns the number under which an order is stored, paid and refunded. Earlier releases accepted any
// text: an order that they left under one keeps it, and with it its refunds and payouts.
func (s *Registry) OrderNumber(ctx context.Context, merchant, text string) (string, error) {
	return s.numberIn(ctx, "order_no", merchant, text)
}

// numberIn is OrderNumber for the field that a refusal names.
func (s *Registry) numberIn(ctx context.Context, field, merchant, text string) (string, error) {
	no, wrong := orderno.Read(text)
	if wrong == nil && no == text {
		return no, nil
	}
	switch known, err := s.isKnownAs(ctx, merchant, text); {
	case err != nil || known:
		return text, err
	case wrong != nil:
		return text, invalid(field, fmt.Sprintf("%.140q %v", text, wrong))
	}
	return no, nil
}

func (s *Registry) isKnownAs(ctx context.Context, merchant, text string) (known bool, err error) {
	if text == "" || !oneline.Valid(text) { // not every database can be asked for it
		return false, nil
	}
	stored, err := s.Orders.Order(ctx, merchant, text)
	if err != nil || stored != nil || merchant == "" {
		return stored != nil, err
	}
	err = s.Ledger.ViewOrder(ctx, merchant, text, func(m *domain.Merchant) { known = m.Orders[text] != nil })
	return known, err
}
