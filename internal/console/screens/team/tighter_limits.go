package team

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// tighterLimits describes the limits that are below a quota, which may be nil.
func tighterLimits(v *shell.Visit, q *types.Quota) (all []parts.TighterLimit) {
	if q == nil {
		return nil
	}
	for _, limit := range domain.Each(q.Tighter) {
		name, amount := "team.tighter."+limit.Key, ""
		if limit.Amount != nil {
			amount = display.Amounts(limit.Amount.Currency + " " + limit.Amount.Amount)
		}
		switch {
		case limit.Key == reviewKey && amount == "":
			name = "team.tighter.typed"
		case limit.Key == "approval_floor" && amount == "":
			name = "team.tighter.share"
		case limit.Key == "approval_floor":
			name = "team.tighter.share.floor"
		}
		all = append(all, parts.TighterLimit{Key: limit.Key, Text: v.Say(name, "amount", amount, "percent", limit.Percent)})
	}
	return all
}

// tighterForm has the fields of those limits. It is nil if there are none, or the person cannot change them.
func tighterForm(v *shell.Visit, p *domain.Policy, limits []parts.TighterLimit) *limitsForm {
	if limits == nil || !v.Can("publish-policy") {
		return nil
	}
	offered := map[string]bool{}
	for _, l := range limits {
		offered[l.Key] = true
	}
	offered["payee_customers_max"] = offered[reviewKey] && p.PayeeCustomersMax == 0 // a review requires it
	offered["approval_percent"] = offered["approval_floor"]                         // the two are one sentence
	form := newLimitsForm(v, p)
	form.Fields = slices.DeleteFunc(form.Fields, func(f limitField) bool { return !offered[f.Name] })
	for i := range form.Fields {
		form.Fields[i].rare = false
	}
	return form
}
