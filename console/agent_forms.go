package console

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
)

// An agent may be stopped while their page is open elsewhere, so its forms change only what was edited.

func (v *visit) agent(id string) (types.Agent, error) {
	list, err := v.merchant.Agents(v.Context())
	if err != nil {
		return types.Agent{}, err
	}
	i, found := slices.BinarySearchFunc(list.Agents, id, func(a types.Agent, id string) int { return strings.Compare(a.ID, id) })
	if !found {
		return types.Agent{}, &types.Problem{Status: 404, Code: "NOT_FOUND"}
	}
	return list.Agents[i], nil
}

// permissionFields has the ID so that it is never empty, which would mean a form without an original.
func permissionFields(a types.Agent) url.Values {
	return url.Values{"agent": {a.ID}, "may": a.Permissions}
}

func quotaFields(q *types.Quota) url.Values {
	fields := url.Values{"per_payout": {amountOf(q.PerPayout)}, "daily": {amountOf(q.DailyAmount)}, "count": {""}, "monthly": {amountOf(q.MonthlyAmount)}}
	if q.DailyCount != nil {
		fields.Set("count", strconv.FormatInt(*q.DailyCount, 10))
	}
	return fields
}

func (v *visit) savePermissions(id string) error {
	a, err := v.agent(id)
	if err != nil {
		return err
	}
	form := v.withUntouched(permissionFields(a), "may")
	saved, err := v.merchant.GrantPermissions(v.Context(), id, append([]string{}, form.PostForm["may"]...), v.key(""))
	return cmp.Or(err, v.checkResubmitted(form, saved.Replayed))
}

func (v *visit) saveQuota(id string) error {
	now, err := v.merchant.Quota(v.Context(), id)
	if err != nil {
		return err
	}
	showedLimits, missing := v.PostFormValue(originalField) != "", now.State == "none"
	if showedLimits && missing {
		return v.wrong("agent.quota.deleted")
	}
	form := v.withUntouched(quotaFields(&now))
	typed, err := form.quotaTyped()
	if err != nil {
		return err
	}
	patch := types.QuotaPatch{PerPayout: typed.PerPayout, DailyAmount: typed.DailyAmount, MonthlyAmount: typed.MonthlyAmount}
	if typed.DailyCount > 0 {
		patch.DailyCount = &typed.DailyCount
	}
	if showedLimits { // only then has somebody cleared a field
		patch.Without = emptyLimits(&typed)
	}
	if missing { // the page has shown that, so this is no edit
		patch.StayDisabled = new(false)
	}
	saved, err := v.merchant.ChangeQuota(v.Context(), id, patch, v.key(""))
	return cmp.Or(err, v.checkResubmitted(form, saved.Replayed))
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
