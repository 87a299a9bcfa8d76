package payout

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
)

// readOrderNo gives a request the order number that every other entrance would.
func (s *preparation) readOrderNo(ctx context.Context) error {
	if s.Terms.OrderNo == "" {
		return nil
	}
	no, err := s.Purchases.OrderNumber(ctx, s.Merchant, s.Terms.OrderNo)
	if no != s.Terms.OrderNo && s.Order != nil {
		order, facts := *s.Order, *s.Order.Facts // the caller's stay as they are
		order.Facts, facts.ID = &facts, no
		s.Order = &order
	}
	s.Terms.OrderNo, s.askedOrderNo = no, no
	if _, invalid := errors.AsType[*domain.Invalid](err); !invalid {
		return err
	}
	// A pasted text can still lead to a known order.
	if known, failure := s.Purchases.LookUp(ctx, s.Merchant, no); known != nil || failure != nil {
		return failure
	}
	return err
}
