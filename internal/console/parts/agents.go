package parts

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// OffersCover reports whether the form that opens the service asks about a cover.
func OffersCover(v *shell.Visit, p *domain.Policy) bool {
	neverOpened := v.About.Service.State == "" || v.About.Service.State == "none"
	return neverOpened && p.SMSCoverMax != nil
}

// OpeningTyped is what a form says on opening the service.
func OpeningTyped(v *shell.Visit) types.ServiceOpen {
	return types.ServiceOpen{Agreement: v.PostFormValue("agreement"), TextHash: v.PostFormValue("text_hash"), SMSCover: v.PostFormValue("sms_cover") != ""}
}

// AgentRow is an agent with the quota that it has.
type AgentRow struct {
	types.Agent
	Quota   *types.Quota
	Tighter []TighterLimit
	Href    string
}

// Used is what was paid of a limit.
type Used struct {
	types.Money
	Of          *types.Money // nil: no limit
	Count, Most int64        // payouts; 0: no limit
}

// Today is what the agent used of its day.
func (a *AgentRow) Today() Used {
	u := Used{Money: a.Quota.Today.Used, Of: a.Quota.DailyAmount, Count: a.Quota.Today.Count}
	if a.Quota.DailyCount != nil {
		u.Most = *a.Quota.DailyCount
	}
	return u
}

// Month is what it used of its month.
func (a *AgentRow) Month() Used {
	return Used{Money: a.Quota.ThisMonth.Used, Of: a.Quota.MonthlyAmount}
}

// Supervisor reports whether the agent approves the payouts of others.
func (a *AgentRow) Supervisor() bool { return slices.Contains(a.Permissions, domain.PermissionApprove) }

// Idle tells why somebody can't pay: "permissions", "disabled" for a disabled quota, "quota" for none, or "" for who can.
func (a *AgentRow) Idle() string {
	switch {
	case a.CanPay:
		return ""
	case !domain.PermitsPaying(a.Permissions):
		return "permissions"
	case a.Agent.Quota == "disabled":
		return "disabled"
	}
	return "quota"
}

// An owner sets one figure for an agent: the quota per payout, which is how much they may pay without
// asking. Team names each limit of the policy that stops the agent below that figure.

// TighterLimit is such a limit.
type TighterLimit struct {
	Key  string // of the field that raises it
	Text string
}
