// Package team has agents, logins, tokens, limits and policies.
package team

import (
	"cmp"
	"embed"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{accessHandler, agentHandler, limitsHandler, marksHandler, peopleHandler, policiesHandler, policyHandler, serviceHandler, teamHandler, tokensHandler}}

// teamHandler is who works for the merchant: what each may do and pay, and what they have paid
// today and this month; and up to which amount nobody needs a code.
var teamHandler = shell.Handler{
	Of: &shell.TeamPage, Actions: []string{"add", "exempt", "cover", "phone", "invite", "remove", "add_automated", "stop_agent"},
	Get: showTeam, Post: parts.Acting(actOnTeam, showTeam),
}

// agentsShown is how many agents are on a page.
const agentsShown = 50

type teamView struct {
	Form       *display.Form
	Agents     []parts.AgentRow
	Pager      *display.Pager
	Owner      string
	Phone      string
	Exemption  types.Money
	Exempt     bool       // some payouts need no code
	Cover      *coverView // nil if the policy allows none
	Add        bool       // buttons for who may
	Exempts    bool
	Rings      bool
	Password   bool // the owner's phone is changed with the password
	Suggested  suggestedQuota
	ExemptMax  *types.Money // the policy's ceiling for the exemption
	Except     []string     // see exemptionLimits
	Typed      typedExemption
	Finance    *staffLogins
	Approvers  []string // for a new automated agent
	SingleShop bool     // the page of users has no tab
	Stops      bool
	HandOver   string // where the person can change the owner
}

// typedExemption says how the SMS exemption treats accounts that agents type.
type typedExemption struct {
	Offered  bool // the policy leaves it to the owner
	Ticked   bool
	NeedCode bool
	// Suggested says that the tick is not stored.
	Suggested bool
}

func newTypedExemption(v *shell.Visit, p *domain.Policy) (typedExemption, error) {
	if p.PayeeNotOnOrder != domain.PayeeRequireApproval {
		return typedExemption{}, nil
	}
	if p.PayeeReviewMax == nil {
		return typedExemption{NeedCode: true}, nil
	}
	now, err := v.Merchant.SMSExemption(v.Context())
	// Without the tick, a first exemption would do nothing for the agents of a shop that types accounts.
	suggested := display.IsZero(now.Max) && p.PayeeSource == domain.PayeeSourceTyped
	return typedExemption{Offered: true, Ticked: now.TypedAccounts || suggested, NeedCode: !now.TypedAccounts, Suggested: suggested}, err
}

var allPermissions = []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport}

// suggestedQuota is what the form for a new agent begins with: enough for a day of customer
// service, and little enough to lose.
type suggestedQuota struct{ PerPayout, Daily, Count, Monthly string }

func newSuggestedQuota(v *shell.Visit) suggestedQuota {
	q := defaults.Quota("", domain.Currency(v.About.Profile.Currency))
	return suggestedQuota{q.PerPayout.Amount(), q.DailyAmount.Amount(), strconv.Itoa(q.DailyCount), q.MonthlyAmount.Amount()}
}

func showTeam(v *shell.Visit) (any, error) {
	list, err := v.Merchant.Agents(v.Context())
	if err != nil {
		return nil, err
	}
	view := &teamView{
		Form: v.NewForm(), Owner: v.About.Owner, Phone: v.About.OwnerPhone, Exemption: v.About.Exemption, Exempt: !display.IsZero(v.About.Exemption),
		Add: v.Can("add-agent"), Exempts: v.Can("set-sms-exemption"), Rings: v.Can("change-phone") && v.Caller.Role == string(domain.RoleOwner),
		Suggested: newSuggestedQuota(v), SingleShop: v.IsSingleShop(), Stops: v.Can("remove-agent"),
	}
	if v.Can("change-owner") && v.Can("list-merchants") {
		view.HandOver = shell.ShopsPath + display.Escape(v.Merchant.ID()) + "#new-owner"
	}
	if v.ShowsDeveloperParts() {
		view.Approvers = approvers(v, list.Agents)
	}
	p, err := v.NextPolicy()
	if err != nil {
		return nil, err
	}
	if p.SMSExemptMax != nil {
		view.ExemptMax = new(display.Minor(p.SMSExemptMax.Minor, p.SMSExemptMax.Currency))
		view.Exemption, view.Except = *lower(view.ExemptMax, view.Exemption, p.SMSExemptMax.Currency), exemptionLimits(v, p)
	} else {
		view.Exempt = false // the policy allows none
	}
	if view.Typed, err = newTypedExemption(v, p); err != nil {
		return nil, err
	}
	if view.Finance, err = newStaffLogins(v, domain.RoleFinance, ""); err != nil {
		return nil, err
	}
	if view.Cover, err = coverOf(v); err != nil {
		return nil, err
	}
	if view.Password, err = verifiesByPassword(v); err != nil {
		return nil, err
	}
	after := v.URL.Query().Get("cursor")
	first, _ := slices.BinarySearchFunc(list.Agents, after, func(a types.Agent, id string) int { return strings.Compare(a.ID, id+"\x00") })
	shown := list.Agents[first:]
	next := ""
	if len(shown) > agentsShown {
		shown = shown[:agentsShown]
		next = shown[agentsShown-1].ID
	}
	view.Pager = v.NewPager(next)
	for _, a := range shown {
		view.Agents = append(view.Agents, parts.AgentRow{Agent: a, Href: shell.Root + "/team/" + display.Escape(a.ID)})
	}
	err = quotasOf(v, view.Agents)
	for i, a := range view.Agents {
		view.Agents[i].Tighter = tighterLimits(v, a.Quota)
	}
	return view, err
}

// quotasOf fills in the quotas of agents, who are in order as quotas are.
func quotasOf(v *shell.Visit, agents []parts.AgentRow) error {
	missing := 0
	for _, a := range agents {
		if a.Agent.Quota != "none" {
			missing++
		}
	}
	if missing == 0 {
		return nil
	}
	for q, err := range v.Merchant.Quotas(v.Context()) {
		if err != nil {
			return err
		}
		i, found := slices.BinarySearchFunc(agents, q.Agent, func(a parts.AgentRow, id string) int { return strings.Compare(a.ID, id) })
		if !found || agents[i].Agent.Quota == "none" { // the list also has what was paid under a deleted quota
			continue
		}
		agents[i].Quota = &q
		if missing--; missing == 0 {
			break
		}
	}
	return nil
}

// actOnTeam does what the pressed button says.
func actOnTeam(v *shell.Visit) (any, error) {
	switch v.Action() {
	case "add":
		to, err := addAgent(v)
		if err != nil {
			return nil, err
		}
		return v.GoTo(to)
	case "add_automated":
		return addAutomatedAgent(v)
	case "stop_agent":
		return stopAutomatedAgent(v)
	case "exempt":
		return setExemption(v)
	case "cover":
		return setCover(v)
	case "phone":
		return changeOwnPhone(v)
	}
	return actOnFinance(v)
}

func setExemption(v *shell.Visit) (any, error) {
	e, err := v.Edit()
	if err != nil {
		return nil, err
	}
	upTo := types.Money{Amount: "0", Currency: v.About.Profile.Currency}
	if text := e.Form.Text("upto"); strings.Trim(text, "0.") != "" {
		if upTo, err = parts.Money(v, text); err != nil {
			return nil, err
		}
	}
	answer, err := v.Merchant.PutSMSExemption(v.Context(), types.Exemption{Max: upTo, TypedAccounts: e.Form.Text("typed_accounts") != ""}, v.Key(""))
	if err := e.Saved(answer.Replayed, err); err != nil {
		return nil, err
	}
	return v.GoTo(shell.Root + "/team")
}

// addAgent adds somebody, who can pay at once if that is wanted: each part has a key of its
// own, so that a form that is sent again goes on where it was.
func addAgent(v *shell.Visit) (to string, err error) {
	m, ctx, id := v.Merchant, v.Context(), strings.TrimSpace(v.PostFormValue("id"))
	pays := v.PostFormValue("pays") != ""
	quota, err := quotaTyped(v)
	if err != nil && pays {
		return "", err
	}
	to = shell.Root + "/team/" + display.Escape(id)
	_, err = m.AddAgent(ctx, types.Operator{ID: id, Phone: v.PostFormValue("phone")}, v.Key("add"))
	if err != nil || !pays {
		return to, err
	}
	if _, err = m.GrantPermissions(ctx, id, allPermissions, v.Key("grant")); err == nil {
		_, err = m.SetQuota(ctx, id, quota, v.Key("quota"))
	}
	if refused, ok := errors.AsType[*types.Problem](err); ok && client.IsRefusal(refused) {
		return to, nil // the agent is there, and its page shows what is missing
	}
	return to, err
}

// coverView is the owner's setting of how much one SMS code covers.
type coverView struct {
	Now  *types.SMSCover // nil: off
	Most types.SMSCover  // by the policy
	Sets bool
}

func coverOf(v *shell.Visit) (*coverView, error) {
	p, err := v.NextPolicy()
	if err != nil || p.SMSCoverMax == nil {
		return nil, err
	}
	most := types.SMSCover{
		Total: types.Money{Amount: p.SMSCoverMax.Amount(), Currency: string(p.SMSCoverMax.Currency)}, Minutes: cmp.Or(p.SMSCoverMinutesMax, domain.DefaultSMSCoverMinutesMax),
	}
	return &coverView{Now: v.About.SMSCover, Most: most, Sets: v.Can("set-sms-cover")}, nil
}

func setCover(v *shell.Visit) (any, error) {
	e, err := v.Edit()
	if err != nil {
		return nil, err
	}
	cover := types.SMSCover{Total: types.Money{Amount: "0", Currency: v.About.Profile.Currency}}
	if text := e.Form.Text("cover_total"); !display.IsZero(types.Money{Amount: text}) {
		if cover.Total, err = parts.Money(v, text); err != nil {
			return nil, err
		}
		view, err := coverOf(v)
		if err != nil {
			return nil, err
		}
		if view == nil {
			return nil, v.Wrong("problem.action")
		}
		if cover.Minutes, err = strconv.Atoi(pasted.Number(e.Form.Text("cover_minutes"))); err != nil || cover.Minutes < 1 || cover.Minutes > view.Most.Minutes {
			return nil, v.WrongField("cover_minutes", "team.cover.minutes.wrong", "minutes", view.Most.Minutes)
		}
	}
	answer, err := v.Merchant.SetSMSCover(v.Context(), cover, v.Key(""))
	if err := e.Saved(answer.Replayed, err); err != nil {
		return nil, err
	}
	return v.GoTo(shell.Root + "/team")
}

// lower is the smaller amount; a nil limit is unlimited.
func lower(limit *types.Money, m types.Money, currency domain.Currency) *types.Money {
	if limit == nil || parts.LessThan(m, *limit, currency) {
		return &m
	}
	return limit
}
