package team

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// agentHandler is one agent: what it may do and pay, and where its codes go.
var agentHandler = shell.Handler{
	Of:      &shell.AgentPage,
	Actions: []string{"grant", "quota", "enable", "disable", "delete_quota", "phone", "remove", "invite", "limits"},
	Get:     showAgent,
	Post: func(v *shell.Visit) (any, error) {
		id := v.PathValue("agent")
		if v.Action() == "invite" {
			return parts.OrShow(v, showAgent)(parts.Invite(v, types.Membership{Role: string(domain.RoleAgent), Merchant: v.Merchant.ID(), Account: id}, v.URL.EscapedPath()))
		}
		if v.Action() == "limits" {
			return parts.OrShow(v, showAgent)(editPolicy(v, v.About.Profile.Policy, setLimits))
		}
		to, err := actOnAgent(v, id)
		if err == nil {
			return v.GoTo(to)
		}
		return parts.OrShow(v, showAgent)(nil, err)
	},
}

type agentView struct {
	parts.AgentRow
	Form      *display.Form
	May       []tick
	Since     *shell.Moment // it has this phone
	DayEnds   *shell.Moment
	Suggested suggestedQuota
	Grants    bool // buttons for who may
	Sets      bool
	Rings     bool
	Removes   bool
	Records   string
	Login     *staffLogins
	Limits    *limitsForm // see tighterForm
}

// tick is a box that can be ticked.
type tick struct {
	Code string
	On   bool
}

func (a *agentView) PageTitle(v *shell.Visit) string { return v.Say("agent.title", "id", a.ID) }

func showAgent(v *shell.Visit) (any, error) {
	id := v.PathValue("agent")
	a, err := agent(v, id)
	if err != nil {
		return nil, err
	}
	view := &agentView{
		AgentRow: parts.AgentRow{Agent: a}, Form: v.NewForm(), Since: v.At(a.PhoneSince), Suggested: newSuggestedQuota(v), Grants: v.Can("grant-permissions"), Sets: v.Can("set-quota"),
		Rings: v.Can("change-phone") && v.Caller.Role == string(domain.RoleOwner), Removes: v.Can("remove-agent"),
		Records: shell.Root + "/records?agent=" + display.Escape(a.ID),
	}
	if view.Login, err = newStaffLogins(v, domain.RoleAgent, id); err != nil {
		return nil, err
	}
	for _, p := range append(slices.Clip(allPermissions), domain.PermissionApprove) {
		view.May = append(view.May, tick{p, slices.Contains(a.Permissions, p)})
	}
	if a.Quota == "none" {
		return view, nil
	}
	q, err := v.Merchant.Quota(v.Context(), id)
	if err != nil {
		return nil, err
	}
	view.Quota, view.DayEnds = &q, v.At(q.Today.ResetsAt)
	view.Suggested = suggestedQuota{PerPayout: display.AmountOf(q.PerPayout), Daily: display.AmountOf(q.DailyAmount), Monthly: display.AmountOf(q.MonthlyAmount)}
	if q.DailyCount != nil {
		view.Suggested.Count = strconv.FormatInt(*q.DailyCount, 10)
	}
	p, err := v.NextPolicy()
	if err != nil {
		return nil, err
	}
	view.Tighter = tighterLimits(v, &q)
	view.Limits = tighterForm(v, p, view.Tighter)
	return view, nil
}

// quotaTyped is the quota that a form asks for. An empty field is no limit. Zero is
// rejected: the API reads a count of zero as no limit, the opposite of what people mean.
func quotaTyped(v *shell.Visit) (types.QuotaPut, error) {
	var q types.QuotaPut
	for _, f := range []struct {
		name string
		to   **types.Money
	}{{"per_payout", &q.PerPayout}, {"daily", &q.DailyAmount}, {"monthly", &q.MonthlyAmount}} {
		text := strings.TrimSpace(v.PostFormValue(f.name))
		if text == "" {
			continue
		}
		if display.IsZero(types.Money{Amount: text}) {
			return q, v.WrongField(f.name, "quota.zero")
		}
		m, err := parts.Money(v, text)
		if err != nil {
			return q, err
		}
		*f.to = &m
	}
	if text := strings.TrimSpace(v.PostFormValue("count")); text != "" {
		n, err := strconv.Atoi(pasted.Number(text))
		if err != nil || n < 0 {
			return q, v.WrongField("count", "agent.count.wrong", "text", text)
		}
		if n == 0 {
			return q, v.WrongField("count", "quota.zero")
		}
		q.DailyCount = n
	}
	if q == (types.QuotaPut{}) {
		return q, v.Wrong("quota.empty")
	}
	return q, checkQuotaOrder(v, &q)
}

// actOnAgent does what the pressed button says, and tells where that leads.
func actOnAgent(v *shell.Visit, id string) (to string, err error) {
	m, ctx, key := v.Merchant, v.Context(), v.Key("")
	to = v.URL.Path
	deletion := shell.Confirmation{Action: v.Action(), Facts: []display.KeyValue{{Key: v.Say("team.id"), Value: id}}, Danger: true}
	switch v.Action() {
	case "grant":
		return to, savePermissions(v, id)
	case "quota":
		return to, saveQuota(v, id)
	case "enable":
		_, err := m.EnableQuota(ctx, id, key)
		return to, err
	case "disable":
		_, err := m.DisableQuota(ctx, id, key)
		return to, err
	case "delete_quota":
		if err := v.Confirm(deletion); err != nil {
			return to, err
		}
		_, err := m.RemoveQuota(ctx, id, key)
		return to, err
	case "phone":
		// The address could name the owner, whose phone is never changed without verification.
		_, err := m.ChangePhone(ctx, types.Phone{Account: id, Phone: v.PostFormValue("phone"), Verification: &types.Verification{}}, key)
		return to, err
	case "remove":
		deletion.Warning, err = waitingPayoutsWarning(v, id)
		if err != nil {
			return to, err
		}
		for _, shop := range v.OtherShops() { // the person may have another account there
			deletion.Warning += " " + v.Say("confirm.remove.elsewhere", "shop", shop.ShopName())
		}
		deletion.Remaining = parts.RemainingOf(v, types.Membership{Role: string(domain.RoleAgent), Merchant: m.ID(), Account: id})
		if err := v.Confirm(deletion); err != nil {
			return to, err
		}
		_, err := m.RemoveAgent(ctx, id, key)
		return shell.Root + "/team", err
	}
	return to, v.Wrong("problem.action")
}

// waitingPayoutsWarning names the payouts that removing an agent would leave unfinished, by their
// orders. It returns "" if there are none.
func waitingPayoutsWarning(v *shell.Visit, agent string) (string, error) {
	const shown = 10
	waiting := client.PayoutFilter{Agent: agent, Statuses: []string{string(domain.Requested), string(domain.AwaitingSMS), string(domain.AwaitingApproval)}}
	page, err := v.Merchant.PayoutsPage(v.Context(), waiting, client.Page{Limit: shown + 1})
	if err != nil || len(page.Payouts) == 0 {
		return "", err
	}
	var names []string
	for _, p := range page.Payouts {
		money, _ := display.ShowMoney(p.Money) // the API wrote it
		names = append(names, cmp.Or(p.OrderNo, p.PayoutNo)+" "+money)
	}
	if len(names) > shown {
		names[shown] = "…"
	}
	return v.Say("confirm.remove.waiting", "payouts", strings.Join(names, ", ")), nil
}

// An agent may be stopped while their page is open elsewhere, so its forms change only what was edited.

func agent(v *shell.Visit, id string) (types.Agent, error) {
	list, err := v.Merchant.Agents(v.Context())
	if err != nil {
		return types.Agent{}, err
	}
	i, found := slices.BinarySearchFunc(list.Agents, id, func(a types.Agent, id string) int { return strings.Compare(a.ID, id) })
	if !found {
		return types.Agent{}, &types.Problem{Status: 404, Code: "NOT_FOUND"}
	}
	return list.Agents[i], nil
}

func savePermissions(v *shell.Visit, id string) error {
	e, err := v.Edit()
	if err != nil {
		return err
	}
	answer, err := v.Merchant.GrantPermissions(v.Context(), id, append([]string{}, e.Form.PostForm["may"]...), v.Key(""))
	return e.Saved(answer.Replayed, err)
}

func saveQuota(v *shell.Visit, id string) error {
	a, err := agent(v, id)
	if err != nil {
		return err
	}
	if a.Quota == "none" && v.PostForm.Has("has_quota") {
		return v.Wrong("agent.quota.deleted")
	}
	e, err := v.Edit()
	if err != nil {
		return err
	}
	typed, err := quotaTyped(e.Form)
	if err != nil {
		return err
	}
	patch := types.QuotaPatch{PerPayout: typed.PerPayout, DailyAmount: typed.DailyAmount, MonthlyAmount: typed.MonthlyAmount, Without: emptyLimits(&typed)}
	if typed.DailyCount > 0 {
		patch.DailyCount = &typed.DailyCount
	}
	answer, err := v.Merchant.ChangeQuota(v.Context(), id, patch, v.Key(""))
	// A page without a quota looks the same before the first one and after its deletion, so it may be stale.
	if deleted := shell.RejectsField(err, "keep_disabled"); deleted {
		if err := v.Confirm(shell.Confirmation{Action: "restore_quota", Facts: []display.KeyValue{{Key: v.Say("team.id"), Value: id}}}); err != nil {
			return err
		}
		patch.StayDisabled = new(false)
		answer, err = v.Merchant.ChangeQuota(v.Context(), id, patch, v.Key("restore"))
	}
	return e.Saved(answer.Replayed, err)
}

func emptyLimits(q *types.QuotaPut) (names []string) {
	for name, empty := range map[string]bool{
		"per_payout": q.PerPayout == nil, "daily_amount": q.DailyAmount == nil, "daily_count": q.DailyCount == 0, "monthly_amount": q.MonthlyAmount == nil,
	} {
		if empty {
			names = append(names, name)
		}
	}
	slices.Sort(names) // a resubmitted form must be the same request
	return names
}

// checkQuotaOrder rejects a limit that can never be reached because that of a longer period is
// lower. The API accepts such a quota, but in a form it is nearly always a typing error.
func checkQuotaOrder(v *shell.Visit, q *types.QuotaPut) error {
	limits := []struct {
		field, label string
		amount       *types.Money
	}{{"per_payout", "quota.payout", q.PerPayout}, {"daily", "quota.day", q.DailyAmount}, {"monthly", "quota.month", q.MonthlyAmount}}
	for i, shorter := range limits {
		for _, longer := range limits[i+1:] {
			if shorter.amount != nil && longer.amount != nil && parts.LessThan(*longer.amount, *shorter.amount, domain.Currency(longer.amount.Currency)) {
				return v.WrongField(shorter.field, "quota.above", "limit", v.Say(longer.label), "amount", v.Shown(display.MinorOf(types.Sum(*longer.amount))))
			}
		}
	}
	return nil
}
