package payout

import (
	"cmp"
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

// ErrCannotType is the error for an order that an agent may not type.
var ErrCannotType = errors.New("an agent can supply only the total and customer of an unknown order, under the policy key typed_orders")

// TypedOrderNo returns the number under which an agent may type an order, or "". The ledger judges the policy
// too, but cannot know that the order is unknown.
func (p *Preparer) TypedOrderNo(ctx context.Context, merchant, text string) (string, error) {
	if p.Purchases.HasSource(merchant) {
		return "", nil
	}
	policy, err := workflow.Policy(ctx, p.Ledger, merchant)
	if err != nil || policy == nil || !policy.TypedOrders {
		return "", err
	}
	known, err := p.Purchases.LookUp(ctx, merchant, text)
	if err != nil || known != nil {
		return "", err
	}
	number, err := p.Purchases.AsShopSpells(ctx, merchant, text)
	if err == nil { // a report under the text may have kept it from finding this
		known, err = p.Purchases.Orders.Order(ctx, merchant, number)
	}
	if err != nil || known != nil {
		return "", err
	}
	return number, nil
}

// takeTypedOrder sets the order and its customer. It stores no order: one with a customer that is spelled
// otherwise would stay apart from the purchase that later lists it, which could then be paid again.
func (s *preparation) takeTypedOrder(ctx context.Context) error {
	number, err := s.TypedOrderNo(ctx, s.Merchant, s.Terms.OrderNo)
	if err != nil {
		return err
	}
	if number == "" {
		return ErrCannotType
	}
	total := s.Order.Facts.Total
	s.Terms.Order = &domain.OrderFacts{
		ID: number, Total: total, Refunded: domain.Money{Currency: total.Currency},
		Supplied: domain.OrderSupply{By: s.Actor.String(), Account: domain.PayeeAdded, Customer: domain.PayeeAdded},
	}
	s.Terms.Customer, err = s.addStatedParties(ctx, s.Terms.Order)
	if err != nil {
		return err
	}
	if err := s.keepTypedCustomer(ctx); err != nil {
		return err
	}
	if s.Terms.Order.Customer == "" && !s.isDraft {
		return ErrCannotType
	}
	return s.Purchases.AddToTyped(ctx, s.Merchant, s.Terms.OrderNo, s.Terms.Order)
}

// keepTypedCustomer gives a typed order that names nobody the customer of its payout that the request replaces or
// follows up. An agent sees that customer only masked, and so could not copy the name.
func (s *preparation) keepTypedCustomer(ctx context.Context) error {
	order, no := s.Terms.Order, cmp.Or(s.Terms.Replaces, s.Terms.Earlier)
	if order.Customer != "" || no == "" {
		return nil
	}
	return s.Ledger.ViewPayouts(ctx, s.Merchant, []string{no}, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil && p.Order == order.ID {
			order.Customer = p.Customer.Pseudonym
		}
	})
}
