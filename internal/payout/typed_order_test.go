package payout

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

func TestOrderIsTypedOnlyIfNobodyElseKnowsIt(t *testing.T) {
	s := newShop(t)
	s.put("7001", sale("lily", ""))
	typing := func(orderNo string) Request {
		r := s.stating(orderNo, sale("rose", ""))
		r.Order.Typed = true
		return r
	}
	expect(t, "without the policy key", s.veto(typing("7002")), problemOf(ErrCannotType))

	s.policy.TypedOrders = true
	s.publish()
	expect(t, "a stored order", s.veto(typing("7001")), problemOf(ErrCannotType))
	expect(t, "an unknown order is marked as typed", s.command(typing("7002")).Order.Typed(), true)

	empty := purchase.Source{Order: func(context.Context, string, string) (*types.OrderPut, error) { return nil, nil }}
	s.Purchases.SourceOf = func(string) (purchase.Source, error) { return empty, nil }
	expect(t, "with an order source", s.veto(typing("7002")), problemOf(ErrCannotType))
}
