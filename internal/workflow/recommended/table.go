// Package recommended compares a ledger with a new set-up, whose defaults an upgrade never applies
// unasked. A new default needs a row in policySettings, and the message recommended.NAME.
package recommended

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
)

// StrictBackup is the one recommended setting that is not a policy's.
const StrictBackup = "backup.strict"

// policySetting is named after its key in a policy.
type policySetting struct {
	name  string
	lacks func(*domain.Policy) bool // false for a value that somebody has chosen
	apply func(*domain.Policy)
}

var policySettings = []policySetting{
	{
		name:  "name_unsettled",
		lacks: func(p *domain.Policy) bool { return !p.NameUnsettled },
		apply: func(p *domain.Policy) { p.NameUnsettled = true },
	},
	{
		name:  "payee_not_on_order",
		lacks: func(p *domain.Policy) bool { return p.PayeeNotOnOrder == "" },
		apply: func(p *domain.Policy) { p.PayeeNotOnOrder = domain.PayeeRequireApproval },
	},
	{
		name:  "supervisor_approval_max",
		lacks: func(p *domain.Policy) bool { return p.SupervisorApprovalMax == nil && p.AmountMax != nil },
		apply: defaults.SetSupervisorLimit,
	},
	{
		name:  "closed_wallet_stops",
		lacks: func(p *domain.Policy) bool { return !p.WalletRequired && !p.ClosedWalletStops },
		apply: func(p *domain.Policy) { p.ClosedWalletStops = true },
	},
	{
		name:  "payee_review_max",
		lacks: hasEarlierReviewLimit,
		apply: defaults.SetReviewLimit,
	},
	{
		name:  "typed_orders",
		lacks: func(p *domain.Policy) bool { return !p.TypedOrders && p.OwnerSelfApproval == domain.SelfApprovalSole }, // as in defaults.OwnerPolicy
		apply: func(p *domain.Policy) { p.TypedOrders = true },
	},
	{
		name: "expire_approval_hours",
		lacks: func(p *domain.Policy) bool {
			return isDefault(p.ExpireApprovalHours, domain.DefaultExpireApprovalHours)
		},
		apply: func(p *domain.Policy) { p.ExpireApprovalHours = newPolicy(p).ExpireApprovalHours },
	},
	{
		name: "expire_authorized_hours",
		lacks: func(p *domain.Policy) bool {
			return isDefault(p.ExpireAuthorizedHours, domain.DefaultExpireAuthorizedHours)
		},
		apply: func(p *domain.Policy) { p.ExpireAuthorizedHours = newPolicy(p).ExpireAuthorizedHours },
	},
	{
		name:  "allowance_amount",
		lacks: neverHadAllowance,
		apply: func(p *domain.Policy) { defaults.SetAllowance(p, newPolicy(p).AllowanceAmount) },
	},
}

// Names lists all recommended settings, the most important first.
func Names() []string {
	names := []string{StrictBackup}
	for _, s := range policySettings {
		names = append(names, s.name)
	}
	return names
}

// Lacking names the recommended settings that a policy lacks.
func Lacking(p *domain.Policy) (names []string) {
	for _, s := range policySettings {
		if s.lacks(p) {
			names = append(names, s.name)
		}
	}
	return names
}

func newPolicy(like *domain.Policy) domain.Policy {
	return defaults.Policy(cmp.Or(defaults.CurrencyOf(like), "CNY"))
}

func isDefault(hours, builtIn int) bool { return hours == 0 || hours == builtIn }

// hasEarlierReviewLimit recognizes the quarter of the default maximum that set-ups had up to 0.6.0.
func hasEarlierReviewLimit(p *domain.Policy) bool {
	if p.PayeeReviewMax == nil || p.AmountMax == nil {
		return false
	}
	return p.PayeeReviewMax.Minor == newPolicy(p).AmountMax.Minor/4 && p.PayeeReviewMax.Minor < p.AmountMax.Minor
}

// neverHadAllowance relies on the reason, which stays in a policy when its allowance is turned off.
func neverHadAllowance(p *domain.Policy) bool {
	named := slices.Contains(slices.Concat(p.ReasonsAllowed, p.ReasonsDenied), domain.ReasonReturnShipping)
	return p.AllowanceAmount == nil && len(p.ReasonsAllowed) > 0 && !named && defaults.CurrencyOf(p) != ""
}
