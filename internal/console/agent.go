package console

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// agentHandler is one agent: what it may do and pay, and where its codes go.
var agentHandler = handler{
	of:      &agentPage,
	actions: []string{"grant", "quota", "enable", "disable", "delete_quota", "phone", "remove", "invite", "limits"},
	get:     showAgent,
	post: func(v *visit) (any, error) {
		id := v.PathValue("agent")
		if v.action() == "invite" {
			return orShow(v, showAgent)(invite(v, types.Membership{Role: string(domain.RoleAgent), Merchant: v.merchant.ID(), Account: id}, v.URL.EscapedPath()))
		}
		if v.action() == "limits" {
			return orShow(v, showAgent)(editPolicy(v, v.about.Profile.Policy, setLimits))
		}
		to, err := actOnAgent(v, id)
		if err == nil {
			return v.goTo(to)
		}
		return orShow(v, showAgent)(nil, err)
	},
}

type agentView struct {
	agentRow
	Form      *form
	May       []tick
	Since     *moment // it has this phone
	DayEnds   *moment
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

func (a *agentView) title(v *visit) string { return v.say("agent.title", "id", a.ID) }

func showAgent(v *visit) (any, error) {
	id := v.PathValue("agent")
	a, err := agent(v, id)
	if err != nil {
		return nil, err
	}
	view := &agentView{
		agentRow: agentRow{Agent: a}, Form: v.newForm(), Since: v.at(a.PhoneSince), Suggested: newSuggestedQuota(v), Grants: v.can("grant-permissions"), Sets: v.can("set-quota"),
		Rings: v.can("change-phone") && v.caller.Role == string(domain.RoleOwner), Removes: v.can("remove-agent"),
		Records: Root + "/records?agent=" + escape(a.ID),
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
	q, err := v.merchant.Quota(v.Context(), id)
	if err != nil {
		return nil, err
	}
	view.Quota, view.DayEnds = &q, v.at(q.Today.ResetsAt)
	view.Suggested = suggestedQuota{PerPayout: amountOf(q.PerPayout), Daily: amountOf(q.DailyAmount), Monthly: amountOf(q.MonthlyAmount)}
	if q.DailyCount != nil {
		view.Suggested.Count = strconv.FormatInt(*q.DailyCount, 10)
	}
	p, err := v.nextPolicy()
	if err != nil {
		return nil, err
	}
	view.Tighter = tighterLimits(v, &q)
	view.Limits = tighterForm(v, p, view.Tighter)
	return view, nil
}

func amountOf(m *types.Money) string {
	if m == nil {
		return ""
	}
	return m.Amount
}

// quotaTyped is the quota that a form asks for. An empty field is no limit. Zero is
// rejected: the API reads a count of zero as no limit, the opposite of what people mean.
func quotaTyped(v *visit) (types.QuotaPut, error) {
	var q types.QuotaPut
	for _, f := range []struct {
		name string
		to   **types.Money
	}{{"per_payout", &q.PerPayout}, {"daily", &q.DailyAmount}, {"monthly", &q.MonthlyAmount}} {
		text := strings.TrimSpace(v.PostFormValue(f.name))
		if text == "" {
			continue
		}
		if isZero(types.Money{Amount: text}) {
			return q, v.wrongField(f.name, "quota.zero")
		}
		m, err := money(v, text)
		if err != nil {
			return q, err
		}
		*f.to = &m
	}
	if text := strings.TrimSpace(v.PostFormValue("count")); text != "" {
		n, err := strconv.Atoi(pasted.Number(text))
		if err != nil || n < 0 {
			return q, v.wrongField("count", "agent.count.wrong", "text", text)
		}
		if n == 0 {
			return q, v.wrongField("count", "quota.zero")
		}
		q.DailyCount = n
	}
	if q == (types.QuotaPut{}) {
		return q, v.wrong("quota.empty")
	}
	return q, checkQuotaOrder(v, &q)
}

// actOnAgent does what the pressed button says, and tells where that leads.
func actOnAgent(v *visit, id string) (to string, err error) {
	m, ctx, key := v.merchant, v.Context(), v.key("")
	to = v.URL.Path
	deletion := confirmation{Action: v.action(), Facts: []keyValue{{v.say("team.id"), id}}, Danger: true}
	switch v.action() {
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
		if err := v.confirm(deletion); err != nil {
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
		for _, shop := range v.otherShops() { // the person may have another account there
			deletion.Warning += " " + v.say("confirm.remove.elsewhere", "shop", shop.shopName())
		}
		deletion.Remaining = remainingOf(v, types.Membership{Role: string(domain.RoleAgent), Merchant: m.ID(), Account: id})
		if err := v.confirm(deletion); err != nil {
			return to, err
		}
		_, err := m.RemoveAgent(ctx, id, key)
		return Root + "/team", err
	}
	return to, v.wrong("problem.action")
}

// waitingPayoutsWarning names the payouts that removing an agent would leave unfinished, by their
// orders. It returns "" if there are none.
func waitingPayoutsWarning(v *visit, agent string) (string, error) {
	const shown = 10
	waiting := client.PayoutFilter{Agent: agent, Statuses: []string{string(domain.Requested), string(domain.AwaitingSMS), string(domain.AwaitingApproval)}}
	page, err := v.merchant.PayoutsPage(v.Context(), waiting, client.Page{Limit: shown + 1})
	if err != nil || len(page.Payouts) == 0 {
		return "", err
	}
	var names []string
	for _, p := range page.Payouts {
		money, _ := showMoney(p.Money) // the API wrote it
		names = append(names, cmp.Or(p.OrderNo, p.PayoutNo)+" "+money)
	}
	if len(names) > shown {
		names[shown] = "…"
	}
	return v.say("confirm.remove.waiting", "payouts", strings.Join(names, ", ")), nil
}
