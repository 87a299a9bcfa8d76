package sim

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// The limits of an order and of a customer count each promise once, and leave out money that did not reach
// the customer. A request names the payouts that it leaves out. The judge requires a cause for each, and
// that no other payout has one (I4).

func leavesOut(t *domain.PayoutTerms, p *paper) bool {
	return slices.Contains(domain.Each(t.Uncounted), p.no)
}

// neverCounts reports whether a payout missed its customer, or belongs to the promise that a request
// continues. A case that the merchant opened itself lifts no limit.
func (p *paper) neverCounts(continued promise) bool {
	if !slices.Contains(continued, p) {
		return p.missedCustomer()
	}
	ownCase := p.isHeld() && p.dispute.isAboutArrival() && !p.dispute.external
	return !ownCase
}

// standsFor reports whether counting p makes it needless to count another payout of its promise: p is the
// larger, or the newer of two equal ones. Money that was received always counts, and an allowance is a
// limit of its own.
func (p *paper) standsFor(other *paper) bool {
	order := cmp.Or(cmp.Compare(p.outstanding(), other.outstanding()), cmp.Compare(p.began, other.began))
	return order > 0 && !p.missedCustomer() && !other.isReceived() && p.apart == other.apart
}

func (b *books) judgeUncounted(t *domain.PayoutTerms) {
	continued := b.continued(t)
	for _, no := range domain.Each(t.Uncounted) {
		p := b.byNo[no]
		if p == nil {
			b.violate("I4", "a request leaves out payout %s, which was never requested", no)
			continue
		}
		standsIn := func(q *paper) bool { return q.counts() && !leavesOut(t, q) && q.standsFor(p) }
		countedOnce := !slices.Contains(continued, p) && p.promise.has(standsIn)
		if !p.neverCounts(continued) && !countedOnce {
			b.violate("I4", "a request leaves %v out of the limits without a cause", p)
		}
	}
	b.judgeCounted(t, func(p *paper) bool { return p.order != "" && p.order == orderOf(t) })
}

// judgeCounted looks at the payouts that a request counts in one total.
func (b *books) judgeCounted(t *domain.PayoutTerms, inTotal func(*paper) bool) {
	continued := b.continued(t)
	counted := func(p *paper) bool { return p.counts() && inTotal(p) && !leavesOut(t, p) }
	for _, p := range promise(b.papers).where(counted) {
		standsIn := func(q *paper) bool { return counted(q) && q.standsFor(p) }
		twice := !slices.Contains(continued, p) && p.promise.has(standsIn)
		stillOwed := p.misdirected && !p.toStranger && !slices.Contains(continued, p) && len(p.promise.where(counted)) == 1
		missed := p.neverCounts(continued) && !stillOwed
		if twice || missed {
			b.violate("I4", "a request counts %v against a limit, although its promise or its fate leaves it out", p)
		}
	}
}
