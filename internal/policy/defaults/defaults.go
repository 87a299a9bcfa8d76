// Package defaults derives what new merchants start with from BuiltinPolicy. Each variant
// differs from it only by an answer of the user.
package defaults

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// OwnerPolicy is BuiltinPolicy for an owner who administers the ledger alone, and has said how customers are paid.
// Its labels are in the owner's language.
func OwnerPolicy(c domain.Currency, payeeSource string, lang explain.Lang) domain.Policy {
	p := BuiltinPolicy(c)
	p.PayeeSource = payeeSource
	p.ClaimLinksToStaff = true // no platform delivers its links, which WeChat needs too
	setLabels(&p, lang)
	p.CodeBeforeApproval, p.OwnerSelfApproval = true, domain.SelfApprovalSole
	p.SMSCoverMax = &domain.Money{Minor: 10 * p.AmountMax.Minor, Currency: c}
	p.TypedOrders = true                 // such a shop uploads its orders
	p.PayeeReviewMax = new(*p.AmountMax) // an agent's quota governs typed accounts too
	return p
}

// Cover is how much one SMS code covers in a new shop: half a shift, and a quarter of what the policy allows.
// Under OwnerPolicy, that is an agent's suggested daily quota. ok is false if the policy allows no cover.
func Cover(p *domain.Policy) (total domain.Money, minutes int, ok bool) {
	const halfShift = 4 * 60
	if p.SMSCoverMax == nil {
		return total, 0, false
	}
	total = domain.Money{Minor: p.SMSCoverMax.Minor / 4, Currency: p.SMSCoverMax.Currency}
	return total, min(halfShift, cmp.Or(p.SMSCoverMinutesMax, halfShift)), true
}

// Quota is what an owner is offered for a new agent.
func Quota(agent string, c domain.Currency) domain.SetQuota {
	q := domain.SuggestedQuota(agent, c)
	for _, amount := range []*domain.Money{q.PerPayout, q.DailyAmount, q.MonthlyAmount} {
		amount.Minor *= domain.DefaultFactor(c)
	}
	return q
}

// SetAllowance changes a policy's allowance; nil removes it. A policy without one gets it for return
// postage, and allows that reason.
func SetAllowance(p *domain.Policy, amount *domain.Money) {
	p.AllowanceAmount = amount
	if amount == nil {
		p.AllowanceReason = ""
		return
	}
	if p.AllowanceReason != "" {
		return
	}
	const reason = domain.ReasonReturnShipping
	p.AllowanceReason = reason
	p.ReasonsDenied = slices.DeleteFunc(p.ReasonsDenied, func(r string) bool { return r == reason })
	if len(p.ReasonsAllowed) > 0 && !slices.Contains(p.ReasonsAllowed, reason) {
		afterShipping := slices.Index(p.ReasonsAllowed, domain.ReasonShipping) + 1
		p.ReasonsAllowed = slices.Insert(p.ReasonsAllowed, afterShipping, reason)
	}
}
