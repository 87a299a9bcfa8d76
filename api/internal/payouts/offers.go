package payouts

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// storedOrder is nil for an order that is unknown or unreadable, which the next command reports.
// Lists read it instead of asking the order source for each row.
func (s *Handlers) storedOrder(ctx context.Context, merchant, orderNo string) *domain.OrderFacts {
	if s.Orders == nil || orderNo == "" {
		return nil
	}
	order, err := s.Orders.Order(ctx, merchant, orderNo)
	if err != nil {
		return nil
	}
	return order
}

// addBlocked marks the approvals among the tasks that the rules would refuse.
func (s *Handlers) addBlocked(ctx context.Context, merchant string, policy *domain.PolicyPublished, all []types.Task) error {
	var numbers []string
	orders := map[*types.Task]*domain.OrderFacts{}
	for i := range all {
		if t := &all[i]; t.Kind == "approval" && !t.Blocked {
			numbers = append(numbers, t.PayoutNo)
			orders[t] = s.storedOrder(ctx, merchant, t.OrderNo)
		}
	}
	if len(numbers) == 0 {
		return nil
	}
	meta := domain.Meta{EffectiveAt: s.Clock.Now().UTC(), Zone: s.messageZone(ctx, merchant)}
	return s.Ledger.ViewPayouts(ctx, merchant, numbers, func(m *domain.Merchant) {
		for t, order := range orders {
			if p := m.Payouts[t.PayoutNo]; p != nil && p.State == domain.AwaitingApproval {
				t.Blocked = m.RefusesApproval(p, meta, order, policy)
			}
		}
	})
}

// againFromAllowance returns the terms of a replacement that would count against an allowance, or nil.
func againFromAllowance(p *domain.Payout, replaceable string) *domain.PayoutTerms {
	if replaceable == "" || !p.Allowance {
		return nil
	}
	return &domain.PayoutTerms{Entry: defaultEntry, OrderNo: p.Order, Reason: p.Reason, Money: p.Money, Replaces: p.No}
}

// allowanceShortOf returns what is left of the order's allowance, if that is less than the terms ask for.
func (s *Handlers) allowanceShortOf(ctx context.Context, merchant string, terms *domain.PayoutTerms) *types.Money {
	if terms == nil {
		return nil
	}
	asked := terms.Money
	if o := s.storedOrder(ctx, merchant, terms.OrderNo); o != nil && o.Total.Currency == asked.Currency {
		terms.Order = o // its parts share the allowance
	}
	// The limits do not depend on a route, and a payout stays readable while they are unavailable.
	limits, _, _ := s.Ledger.Limits(ctx, merchant, domain.Actor{Role: domain.RoleOwner}, terms)
	for _, l := range limits {
		amount, isAmount := amountLimit(&l)
		if !isAmount || l.Name != "allowance_amount" {
			continue
		}
		if left, err := domain.ParseMoney(amount.Left.Amount, asked.Currency); err == nil && left.Minor < asked.Minor {
			return &amount.Left
		}
	}
	return nil
}
