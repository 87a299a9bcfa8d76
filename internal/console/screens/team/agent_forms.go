package team

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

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
