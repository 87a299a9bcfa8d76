package console

import (
	"math"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// An owner sets one figure for an agent: the quota per payout, which is how much they may pay without
// asking. Team names each limit of the policy that stops the agent below that figure.

// tighterLimit is such a limit.
type tighterLimit struct {
	key  string // of the field that raises it
	Text string
}

// tighterLimits returns the limits that are below a quota. There are none without a quota, which may be nil.
func (v *visit) tighterLimits(p *domain.Policy, q *types.Quota) (all []tighterLimit) {
	if q == nil {
		return nil
	}
	figure := figureOf(q)
	for _, k := range policy.MainLimits(p) {
		switch limit := k.Amount(p); {
		case !k.Console.CapsPayout:
		case limit == nil && k.Name == reviewKey:
			all = append(all, tighterLimit{k.Name, v.say("team.tighter.typed")})
		case limit != nil && limit.Minor < figure:
			all = append(all, tighterLimit{k.Name, v.say("team.tighter."+k.Name, "amount", amounts(limit.String()))})
		}
	}
	if share := p.OrderPercentMax; share != nil && share.Of(100) < 100 { // nobody expects to pay more than the order
		all = append(all, tighterLimit{"order_percent_max", v.say("team.tighter.order_percent_max", "percent", share.String())})
	}
	switch share, floor := p.ApprovalPercent, p.ApprovalFloor; {
	case share == nil:
	case floor == nil:
		all = append(all, tighterLimit{"approval_floor", v.say("team.tighter.share", "percent", share.String())})
	case floor.Minor < figure:
		text := v.say("team.tighter.share.floor", "percent", share.String(), "amount", amounts(floor.String()))
		all = append(all, tighterLimit{"approval_floor", text})
	}
	return all
}

// figureOf returns the most that a quota allows for one payout, in minor units.
func figureOf(q *types.Quota) int64 {
	figure := int64(math.MaxInt64)
	for _, limit := range []*types.Money{q.PerPayout, q.DailyAmount, q.MonthlyAmount} {
		if limit != nil {
			m, _ := domain.ParseMoney(limit.Amount, domain.Currency(limit.Currency)) // the API wrote it
			figure = min(figure, m.Minor)
		}
	}
	return figure
}

// tighterForm has the fields of those limits. It is nil if there are none, or the person cannot change them.
func (v *visit) tighterForm(p *domain.Policy, limits []tighterLimit) *limitsForm {
	if limits == nil || !v.can("publish-policy") {
		return nil
	}
	offered := map[string]bool{}
	for _, l := range limits {
		offered[l.key] = true
	}
	offered["payee_customers_max"] = offered[reviewKey] && p.PayeeCustomersMax == 0 // a review requires it
	offered["approval_percent"] = offered["approval_floor"]                         // the two are one sentence
	form := v.limitsForm(p)
	form.Fields = slices.DeleteFunc(form.Fields, func(f limitField) bool { return !offered[f.Name] })
	for i := range form.Fields {
		form.Fields[i].rare = false
	}
	return form
}
