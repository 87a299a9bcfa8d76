package domain

import "slices"

const supervisorApprovalKey = "supervisor_approval_max"

// Supervises reports whether the actor is an agent who may decide on the payout.
func (m *Merchant) Supervises(actor Actor, p *Payout) bool {
	return m.isSupervisorOf(actor, p) && m.beyondSupervisor(actor, p, nil) == nil
}

// isSupervisorOf excludes the owner's payouts, or an owner could approve them through an agent of their
// own making.
func (m *Merchant) isSupervisorOf(actor Actor, p *Payout) bool {
	if requester := m.spender(p.By); requester.Automated() && actor != m.ApproverOf(requester) {
		return false
	}
	a := m.account(actor)
	return actor.Role == RoleAgent && p.By.Role == RoleAgent && a != nil && a.holds(PermissionApprove)
}

// beyondSupervisor returns why a payout is left to the owner, or nil. The other payouts of the
// purchase count, or a split would pass any ceiling. order is the payout's order as it is now, or nil.
func (m *Merchant) beyondSupervisor(supervisor Actor, p *Payout, order *OrderFacts) []Failure {
	if slices.ContainsFunc(p.Excess, func(f Failure) bool { return f == atRisk(doubtDisputed, f.Earlier) }) {
		return []Failure{{Rule: RuleOwnerOnly, Name: supervisorResend}} // she cannot read the dispute's evidence
	}
	ceiling := m.Adopted.Policy.SupervisorApprovalMax
	if ceiling == nil {
		return nil
	}
	if q := m.account(supervisor).Quota; q != nil && !q.Enabled {
		return []Failure{{Rule: RuleOwnerOnly, Name: supervisorDisabled}}
	}
	total := p.Money
	for _, o := range []*Order{m.linkedPurchase(p.Order), m.purchase(p.Order, order)} {
		if o != nil {
			total.Minor = max(total.Minor, o.Amount)
		}
	}
	if total.Minor <= ceiling.Minor {
		return nil
	}
	return []Failure{{Rule: RuleOwnerOnly, Name: supervisorApprovalKey, Unit: string(total.Currency), Limit: ceiling.Amount(), Asked: total.Amount()}}
}

// supervisorDisabled names the OWNER_ONLY failure of a supervisor whose quota is disabled.
const supervisorDisabled = "supervisor_disabled"

// supervisorResend names the OWNER_ONLY failure of a supervisor who decides on the resend of a disputed payout.
const supervisorResend = "disputed_resend"
