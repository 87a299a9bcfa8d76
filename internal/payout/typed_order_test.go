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

func TestTypedOrderKeepsTheCustomerOfItsPayout(t *testing.T) {
	s := newShop(t)
	s.policy.TypedOrders = true
	s.publish()
	typing := func(orderNo, customer, replaces, earlier string) Request {
		r := s.stating(orderNo, sale(customer, ""))
		r.Order.Typed, r.Terms.Replaces, r.Terms.Earlier = true, replaces, earlier
		return r
	}
	customerOf := func(r Request) string { return s.reveal(s.command(r).Customer.Pseudonym) }
	no := s.requested(typing("7002", "rose", "", ""))
	expect(t, "a replacement", customerOf(typing("7002", "", no, "")), "rose")
	expect(t, "a follow-up", customerOf(typing("7002", "", "", no)), "rose")
	expect(t, "a typed name", customerOf(typing("7002", "lily", no, "")), "lily")
	expect(t, "its order's customer", s.reveal(s.command(typing("7002", "lily", no, "")).Order.Customer), "lily")
	expect(t, "no payout", s.veto(typing("7002", "", "", "")), problemOf(ErrCannotType))
	expect(t, "another order's payout", s.veto(typing("7003", "", no, "")), problemOf(ErrCannotType))
}
