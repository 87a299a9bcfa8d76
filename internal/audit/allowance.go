package audit

import "github.com/amends-ledger/amends/domain"

// hasAllowance reports whether the policy gives a reason an allowance per order.
func (b *book) hasAllowance(reason string) bool {
	return b.policy.AllowanceAmount != nil && b.policy.AllowanceReason == reason
}

// askAllowance checks a request that is already counted on its order.
func (b *book) askAllowance(s *step, p *payout, v *domain.PayoutRequested) {
	switch has := b.hasAllowance(v.Reason); {
	case p.apart && !has:
		s.fail(I4, "payout %s uses an allowance that the policy does not give its reason", v.Payout)
	case has && !p.apart:
		s.fail(I4, "payout %s does not count against the allowance of its reason", v.Payout)
	case has:
		o, _ := b.orders.get(p.order)
		b.checkAllowance(s, p, v.Payout, o.less(p.replaced.ofOrder))
	}
}

// checkAllowance accepts no approval.
func (b *book) checkAllowance(s *step, p *payout, no string, o order) {
	total := p.minor
	if !b.unsure {
		total = max(total, o.apart)
	}
	if above(total, b.policy.AllowanceAmount) {
		s.fail(I4, "payout %s brings its order to %s, which is above allowance_amount", no, b.money(total))
	}
}

// add changes what the order has had, by a payout from the allowance or from its price.
func (o *order) add(minor int64, apart bool) {
	o.minor += minor
	if apart {
		o.apart += minor
	}
}

// shared is the part of the order's payouts that counts against its price.
func (o order) shared() int64 { return o.minor - o.apart }
