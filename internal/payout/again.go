package payout

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

// StoredOrder returns the stored facts of a payout's purchase. They are nil for an order that is unknown or
// unreadable, which the next command reports. Lists read them instead of asking the order source for each row.
func (p *Preparer) StoredOrder(ctx context.Context, merchant, orderNo string) *domain.OrderFacts {
	if p.Purchases.Orders == nil || orderNo == "" {
		return nil
	}
	order, err := p.Purchases.OfPayout(ctx, merchant, orderNo)
	if err != nil {
		return nil
	}
	return order
}

// OrderOfWaiting is StoredOrder with the total and the refund that limit a waiting payout. stricter reports that
// they are its copy's.
func (p *Preparer) OrderOfWaiting(ctx context.Context, merchant, orderNo, payoutNo string) (_ *domain.OrderFacts, stricter bool) {
	if p.Purchases.Orders == nil || orderNo == "" {
		return nil, false
	}
	order, stricter, err := p.Purchases.OfWaiting(ctx, merchant, orderNo, payoutNo)
	if err != nil {
		return nil, false
	}
	return order, stricter
}

// AgainFromAllowance returns the terms of a replacement that would count against an allowance, or nil.
func AgainFromAllowance(p *domain.Payout, replaceable string) *domain.PayoutTerms {
	if replaceable == "" || !p.Allowance {
		return nil
	}
	return &domain.PayoutTerms{Entry: "api", OrderNo: p.Order, Reason: p.Reason, Money: p.Money, Replaces: p.No}
}

// AllowanceShortOf returns what is left of the order's allowance, if that is less than the terms ask for.
func (p *Preparer) AllowanceShortOf(ctx context.Context, merchant string, terms *domain.PayoutTerms) *types.Money {
	if terms == nil {
		return nil
	}
	asked := terms.Money
	if o := p.StoredOrder(ctx, merchant, terms.OrderNo); o != nil && o.Total.Currency == asked.Currency {
		terms.Order = o // its parts share the allowance
	}
	// The limits do not depend on a route, and a payout stays readable while they are unavailable.
	limits, _, _ := p.Ledger.Limits(ctx, merchant, domain.Actor{Role: domain.RoleOwner}, terms)
	for _, l := range limits {
		if l.Name != "allowance_amount" || l.Asked == "" {
			continue
		}
		limit, err := domain.ParseMoney(l.Limit, asked.Currency)
		used, _ := domain.ParseMoney(l.Used, asked.Currency) // it is empty if nothing is used
		if left := max(limit.Minor-used.Minor, 0); err == nil && left < asked.Minor {
			return workflow.WireMoney(domain.Money{Minor: left, Currency: asked.Currency})
		}
	}
	return nil
}

// Replaceable is types.Payout.Replaceable for a payout that has ended or is unpaid.
func Replaceable(m *domain.Merchant, p *domain.Payout) string {
	switch allowed, atRisk := m.Replaceable(p); {
	case !allowed, atRisk && requestedAnew(m, p):
		return ""
	case atRisk:
		return types.ReplaceableAtRisk
	}
	return types.Replaceable
}

// requestedAnew reports whether a payout was withdrawn, and a later one has its reason or amount.
func requestedAnew(m *domain.Merchant, p *domain.Payout) bool {
	o := m.Orders[p.Order]
	if o == nil || !domain.Withdrawn(p.State, p.UnpaidAt) {
		return false
	}
	return slices.ContainsFunc(o.Payouts, func(standing domain.OrderPayout) bool {
		other := m.Payouts[standing.Payout]
		alike := standing.Reason == p.Reason || standing.Amount == p.Money.Minor
		return alike && other != nil && other.Began > p.Began && other.State != domain.Returned
	})
}

// UnlessErased returns replaceable, or "" if the customer was erased on request.
func (p *Preparer) UnlessErased(ctx context.Context, merchant, customer, replaceable string) (string, error) {
	if replaceable == "" || p.Vault == nil {
		return replaceable, nil
	}
	erased, err := p.Privacy.ErasedOnRequest(ctx, merchant, customer)
	if erased {
		return "", err
	}
	return replaceable, err
}

// PaidLater returns the number of a paid payout that may have made up for the first of p's chain, or "".
func PaidLater(m *domain.Merchant, p *domain.Payout) string {
	if p.Chain != nil {
		p = m.Payouts[p.Chain.Payouts[0]]
	}
	if later := m.PaidAfter(p); later != nil {
		return later.No
	}
	return ""
}

// RequesterRemoved reports whether a payout can no longer be confirmed, because its agent is gone.
func RequesterRemoved(m *domain.Merchant, p *domain.Payout) bool {
	agent := m.Agents[p.By.ID]
	claimed := p.Claim != nil && p.Claim.Rail != "" // a claim outlasts its requester
	return p.By.Role == domain.RoleAgent && agent != nil && agent.Removed && !claimed
}

// HasOpenRefund reports whether the merchant's policy reads an order's state as a refund in progress.
func (p *Preparer) HasOpenRefund(ctx context.Context, merchant string, order *domain.OrderFacts) bool {
	if order == nil {
		return false
	}
	switch domain.OrderState(order.State) {
	case "", domain.OrderPaid, domain.OrderShipped, domain.OrderCompleted: // most requests need no policy
		return false
	}
	var name string
	_ = p.Ledger.View(ctx, merchant, func(m *domain.Merchant) { name = m.Profile.Policy }) // the built-in words remain
	published, _ := p.Ledger.Policy(name)
	state, _ := published.Policy.ReadOrderState(order.State)
	return state == domain.OrderRefundOpen
}

// Ended are the statuses of payouts that are over without a payment.
var Ended = []string{string(domain.Failed), string(domain.Returned), string(domain.Expired), string(domain.Rejected), string(domain.Cancelled)}
