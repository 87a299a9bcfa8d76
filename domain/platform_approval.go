package domain

import "time"

// platformApprovalKey is the policy key, and the name of the failure that it causes.
const platformApprovalKey = "platform_approval_above"

// fromStaff reports whether staff chose who is paid. A payout without an account goes to whoever
// the customer is, through a claim link, so the customer must come from the platform.
func (t *PayoutTerms) fromStaff() bool {
	if origin := t.PayeeOrigin(); origin != "" {
		return origin.NotOnOrder()
	}
	return t.Order == nil || t.Order.Customer == "" || t.Order.Supplied.Account != ""
}

// checkPlatformApproval asks for the platform's approval of a large payout to an account that did
// not come from the platform, whoever requests it.
func (r *request) checkPlatformApproval() {
	if r.policy.PlatformApprovalAbove != nil && r.terms.fromStaff() {
		r.limitWithoutPlatform()
	}
}

func (r *request) limitWithoutPlatform() {
	if limit := r.policy.PlatformApprovalAbove; limit != nil && r.terms.Money.Minor > limit.Minor {
		r.fail(Failure{
			Rule: RulePayeeNotOnOrder, Name: "platform_approval_above", Unit: string(limit.Currency),
			Limit: limit.Amount(), Asked: r.terms.Money.Amount(),
		})
	}
}

// measurePlatformApproval is the row of checkPlatformApproval in the table of checks.
func (r *request) measurePlatformApproval() []Failure {
	limit := r.policy.PlatformApprovalAbove
	if limit == nil || !r.terms.fromStaff() {
		return nil
	}
	return []Failure{figures(RulePayeeNotOnOrder, platformApprovalKey, string(limit.Currency), limit.Amount(), "", r.terms.Money.Amount(), time.Time{})}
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
			return []Failure{{Rule: RulePayeeNotOnOrder, Name: "platform_approval_above", Unit: f.Unit, Limit: f.Limit, Asked: f.Asked}}
		}
	}
	return nil
}
