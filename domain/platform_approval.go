package domain

// platformApprovalKey is the policy key, and the name of the failure that it causes.
const platformApprovalKey = "platform_approval_above"

// ownCaseName is that of the ROLE_FORBIDDEN failure of a merchant who would lift a limit for its own case.
const ownCaseName = "own_case"

// fromStaff reports whether staff chose who is paid. A payout without an account goes to whoever
// the customer is, through a claim link, so the customer must come from the platform.
func (t *PayoutTerms) fromStaff() bool {
	if origin := t.PayeeOrigin(); origin != "" {
		return origin.NotOnOrder()
	}
	return t.Order == nil || t.Order.Customer == "" || t.Order.Supplied.Account != ""
}

// checkPlatformApproval: a payout to an account that did not come from the platform needs the
// platform's approval if the order's payouts total more than platform_approval_above.
func checkPlatformApproval(r *request) {
	if limit := r.policy.PlatformApprovalAbove; r.appliesIf(limit != nil && r.payee.fromStaff) {
		r.limitThreshold(RulePayeeNotOnOrder, platformApprovalKey, limit.Minor, r.earlier)
	}
}

// NeedsPlatform reports whether the payout awaits an approval that only the platform can give.
func (p *Payout) NeedsPlatform() bool { return p.reservedForPlatform(Actor{}) != nil }

// reservedForPlatform returns why the approver cannot approve the payout, or nil.
func (p *Payout) reservedForPlatform(approver Actor) []Failure {
	if p.State != AwaitingApproval || approver.Role == RolePlatform {
		return nil
	}
	for _, f := range p.Excess {
		if f.Rule == RulePayeeNotOnOrder && f.Name == platformApprovalKey {
			return []Failure{f}
		}
		if f.isLiftedByCase() && p.Basis != nil && p.Basis.OwnCase {
			return []Failure{{Rule: RuleRoleForbidden, Name: ownCaseName, Earlier: p.Basis.Upheld}}
		}
	}
	return nil
}
