package domain

import "strings"

// checkEligible: the merchant's cooperation mode or entity type must be on an eligible
// list, and neither may be on an ineligible list. The ineligible lists take precedence.
// Without eligible lists, all other merchants are eligible.
func checkEligible(r *request) {
	p := r.policy
	mode, entity := merchantCode(r.m.Profile.Mode), merchantCode(r.m.Profile.EntityType)
	switch {
	case lists(p.IneligibleModes, mode):
		r.fail(Failure{Rule: RuleMerchantNotEligible, Name: mode})
	case lists(p.IneligibleTypes, entity):
		r.fail(Failure{Rule: RuleMerchantNotEligible, Name: entity})
	case len(p.EligibleModes)+len(p.EligibleTypes) == 0, lists(p.EligibleModes, mode), lists(p.EligibleTypes, entity):
	default:
		r.fail(Failure{Rule: RuleMerchantNotEligible, Name: strings.Trim(mode+" "+entity, " ")})
	}
}

// checkInvited: during a rollout, only invited merchants can open the service. Merchants
// that have already opened it are not affected.
func checkInvited(r *request) {
	opened := r.m.Service == ServiceIsOpen || r.m.Service == ServiceIsSuspended
	if r.policy.Rollout && !r.m.Invited && !opened {
		r.fail(Failure{Rule: RuleRolloutNotInvited})
	}
}

func checkSelfAfterSales(r *request) {
	if r.policy.SelfAfterSales && !r.m.Profile.SelfAfterSales {
		r.fail(Failure{Rule: RuleSelfAfterSalesOff})
	}
}

func checkWalletOpen(r *request) {
	policy, profile := r.policy, &r.m.Profile
	required := policy.WalletRequired || policy.ClosedWalletStops && profile.WalletClosed
	if required && !profile.WalletOpen {
		r.fail(Failure{Rule: RuleWalletNotOpen})
	}
}

// checkAgreement: the owner must have accepted the current agreement version.
func checkAgreement(r *request) {
	if v := r.policy.AgreementVersion; v != "" && r.m.Agreement.Version != v {
		r.fail(Failure{Rule: RuleAgreementRequired, Name: v})
	}
}

func checkServiceOpen(r *request) {
	if r.m.Service != ServiceIsOpen {
		r.fail(r.m.serviceNotOpen())
	}
}

// allPermissions are what an agent needs, all of them, before it can initiate.
var allPermissions = [...]string{PermissionView, PermissionInitiate, PermissionExport}

// checkPermission: the actor must be the owner, or an agent that holds all three
// permissions.
func checkPermission(r *request) {
	if r.account == nil {
		r.fail(Failure{Rule: RulePermissionMissing, Name: r.actor.String()})
		return
	}
	if !r.agent {
		return
	}
	for _, p := range &allPermissions {
		if !r.account.holds(p) {
			r.fail(Failure{Rule: RulePermissionMissing, Name: missingPermissions(r.account)})
			return
		}
	}
}

// PermitsPaying reports whether an agent with these permissions has all that a payout request needs.
func PermitsPaying(permissions []string) bool {
	return missingPermissions(&Account{Permissions: permissions}) == ""
}

func missingPermissions(a *Account) string {
	var missing []string
	for _, p := range &allPermissions {
		if !a.holds(p) {
			missing = append(missing, p)
		}
	}
	return strings.Join(missing, ",")
}
