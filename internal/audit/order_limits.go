package audit

import (
	"math/bits"
	"time"

	"github.com/amends-ledger/amends/domain"
)

func (b *book) askOrder(p *payout, v *domain.PayoutRequested, over func(domain.Rule, string, bool)) {
	policy := &b.policy
	window := time.Duration(policy.OrderWindowDays) * day24
	b.orders.turn(p.at, window)
	var o order
	if p.order != 0 {
		o, _ = b.orders.get(p.order)
		o.count++
		o.add(p.minor, p.apart)
		b.orders.put(p.order, o)
		over(domain.RuleOrderCountExceeded, "order_count_max", policy.OrderCountMax > 0 && o.count-p.replaced.counted > policy.OrderCountMax)
	}
	facts := v.Order
	if facts == nil {
		return
	}
	from := facts.CompletedAt
	if from.IsZero() {
		from = facts.PlacedAt
	}
	over(domain.RuleOrderWindowClosed, "", window > 0 && !from.IsZero() && p.replaced.since.Sub(from) > window)
	if b.unsure || p.apart {
		return
	}
	base, minor := facts.Total.Minor-max(facts.Refunded.Minor, o.refunded), max(o.less(p.replaced.ofOrder).shared(), p.minor)
	if most := policy.OrderPercentMax; most != nil {
		over(domain.RuleOrderAmountExceeded, "order_percent_max", moreThan(minor, base, *most))
	}
	if share := policy.ApprovalPercent; share != nil {
		floor := int64(0)
		if policy.ApprovalFloor != nil {
			floor = policy.ApprovalFloor.Minor
		}
		over(domain.RuleOrderAmountExceeded, "approval_percent", minor > floor && moreThan(minor, base, *share))
	}
}

// moreThan tells whether part is more than a share of whole, exactly. A share is
// in ten-thousandths of a percent.
func moreThan(part, whole int64, share domain.Percent) bool {
	ph, pl := bits.Mul64(uint64(max(part, 0)), 1_000_000)
	wh, wl := bits.Mul64(uint64(max(whole, 0)), uint64(share))
	return ph > wh || ph == wh && pl > wl
}
