package policy

import "github.com/amends-ledger/amends/domain"

// TighterLimit is a limit of a policy that stops an agent below their quota.
type TighterLimit struct {
	Key     string          // that raises it
	Amount  *domain.Money   // nil if the key is not set, or is a share
	Percent *domain.Percent // of the order's total
}

// TighterLimits lists those for a quota that allows so many minor units in one payout.
func TighterLimits(p *domain.Policy, quota int64) (all []TighterLimit) {
	isBelow := func(limit *domain.Money) bool { return limit != nil && limit.Minor < quota }
	for _, k := range MainLimits(p) {
		limit := k.Amount(p)
		reviewsNothing := limit == nil && k.Name == "payee_review_max"
		if k.Console.CapsPayout && (reviewsNothing || isBelow(limit)) {
			all = append(all, TighterLimit{Key: k.Name, Amount: limit})
		}
	}
	if share := p.OrderPercentMax; share != nil && share.Of(100) < 100 { // nobody expects to pay more than the order
		all = append(all, TighterLimit{Key: "order_percent_max", Percent: share})
	}
	floorIsLow := p.ApprovalFloor == nil || isBelow(p.ApprovalFloor)
	if p.ApprovalPercent != nil && floorIsLow {
		all = append(all, TighterLimit{Key: "approval_floor", Amount: p.ApprovalFloor, Percent: p.ApprovalPercent})
	}
	return all
}
