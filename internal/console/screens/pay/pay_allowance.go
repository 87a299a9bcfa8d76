package pay

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// addAllowance adds the reason that has its own allowance to the room that all other reasons have.
func addAllowance(v *shell.Visit, r *room, limits types.PayoutLimits) *room {
	a := limits.Allowance
	if a == nil {
		if isRefunded(limits.Obstacles) {
			hint := shell.Step{Text: allowanceHint(v)}
			r.Obstacle.Rules[0].Try = append(r.Obstacle.Rules[0].Try, hint)
		}
		return r
	}
	refunded := isRefunded(limits.Obstacles)
	limits.Obstacles, limits.Amounts, limits.Range = a.Obstacles, a.Amounts, a.Range
	own := roomWithin(v, &limits)
	switch {
	case r.Obstacle == nil && own.Most != nil:
		most, _ := display.ShowMoney(own.Most) // it accepts a Money
		r.Allowance = v.Say("pay.allowance", "reason", parts.ReasonName(v, a.Reason), "most", most)
	case own.Most != nil, refunded:
		own.OnlyReason = a.Reason
		return own
	}
	return r
}

// allowanceHint says what keeps return postage from being paid on a refunded order.
func allowanceHint(v *shell.Visit) string {
	if p, err := v.NextPolicy(); err == nil && p.AllowanceAmount != nil {
		return v.Say("pay.allowance.disabled", "reason", parts.ReasonName(v, p.AllowanceReason))
	}
	return v.Say("pay.allowance.off")
}

func isRefunded(obstacles []types.Failure) bool {
	return slices.ContainsFunc(obstacles, func(f types.Failure) bool {
		return f.Rule == string(domain.RuleOrderStateForbidden) && f.Name == domain.OrderRefunded
	})
}

// offerOnly leaves one reason in the form. It selects it only if the form has none, so that a refund
// never turns a sent form or Pay again into a payout for something else.
func (p *payView) offerOnly(v *shell.Visit, reason string) {
	p.Reasons = slices.DeleteFunc(p.Reasons, func(o parts.ReasonOption) bool { return o.Code != reason })
	switch {
	case p.Reason == "" && !p.Sent:
		p.Reason = reason
	case p.Reason != "" && p.Reason != reason:
		p.LostReason = parts.ReasonName(v, p.Reason)
	}
}
