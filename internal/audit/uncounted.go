package audit

import "github.com/amends-ledger/amends/domain"

// Limits count a promise once, and leave out money that did not reach the customer. A request names the
// payouts that it leaves out, and the checker requires a cause for each. Later steps name none, so there
// it leaves out every payout that has a cause.

// noteUnlinked finds the unpaid payouts that a request may have replaced without saying so. Since 0.6.0,
// a request counts those as outstanding.
func (b *book) noteUnlinked(m *member, v *domain.PayoutRequested) {
	if v.Replaces != "" || v.Outstanding > 0 || v.Confirm == domain.ConfirmRecovered {
		return
	}
	for _, other := range b.chains.onOrder[m.order] {
		if other != m && (other.unpaid || other.waived || other.inDoubt) {
			m.unlinked, other.unlinked = true, true
		}
	}
}

// checkUncounted returns what the payouts that a request leaves out add to its order, and to its customer.
func (b *book) checkUncounted(c *Checker, s *step, p *payout, v *domain.PayoutRequested) (ofOrder order, ofCustomer int64) {
	for _, no := range domain.Each(v.Uncounted) {
		m := b.member(c, s, no)
		if m.requestedAt != 0 && !m.isTangled() {
			s.fail(I4, "payout %s leaves payout %s out of the limits, which is a promise by itself and reached its customer", v.Payout, no)
		}
		held, whole, apart := b.amountsOf(c, no)
		ofCustomer += whole
		if m.order == p.order {
			ofOrder.add(held, apart)
		}
	}
	return ofOrder, ofCustomer
}

// orderBeside returns the totals of an open payout's order, without the payouts that may not count.
func (b *book) orderBeside(c *Checker, p *payout, no string) order {
	o, _ := b.orders.get(p.order)
	for _, m := range b.chains.onOrder[p.order] {
		if m.no != no && m.isTangled() {
			held, _, apart := b.amountsOf(c, m.no)
			o.add(-held, apart)
		}
	}
	return o
}

// amountsOf returns what a payout adds to its order, its whole amount, and whether that is from the allowance.
// The amounts are zero if it has ended without payment.
func (b *book) amountsOf(c *Checker, no string) (held, whole int64, apart bool) {
	if p := b.open[no]; p != nil {
		return p.minor, p.minor, p.apart
	}
	was, _ := b.settled.get(c.key(no))
	return was.minor - was.returned, was.minor, was.apart
}

// less returns the totals without a part of them.
func (o order) less(part order) order {
	o.minor -= part.minor
	o.apart -= part.apart
	return o
}
