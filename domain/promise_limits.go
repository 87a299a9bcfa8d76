package domain

import (
	"slices"
	"time"
)

// The limits of an order and of a customer count each promise once, and leave out money that did not
// reach the customer. They also count a payout that a person ended while its provider may still pay it.
// A request records both differences from its order's totals, so that its replay reads no other payout.

// uncountedFor returns PayoutTerms.Uncounted for a request, or for a later step.
func (r *request) uncountedFor() (numbers []string) {
	for no := range r.purchase.numbers() {
		if p := r.m.findPayout(no); r.mayBeUncounted(p) {
			numbers = r.appendUncounted(numbers, r.m.PromiseOf(p), r.purchase.counts)
		}
	}
	recent := r.customer.atLimit(r.policy, r.terms.Money, r.day, r.at)
	inWindow := func(no string) bool {
		return slices.ContainsFunc(recent, func(c CustomerPayout) bool { return c.Payout == no })
	}
	for _, counted := range recent {
		p := r.m.findPayout(counted.Payout)
		if r.mayBeUncounted(p) && !r.purchase.counts(p.No) {
			numbers = r.appendUncounted(numbers, r.m.PromiseOf(p), inWindow)
		}
	}
	return numbers
}

// mayBeUncounted is false for a payout that is a promise by itself and in good order. p may be nil.
func (r *request) mayBeUncounted(p *Payout) bool {
	return p != nil && (p.Promise != nil || p.missedCustomer() || r.candidate.others.includes(p.No))
}

// atLimit returns the customer's recent payouts if a request for an amount would pass a limit with all of
// them. Other requests need not read them. c may be nil.
func (c *Customer) atLimit(policy *Policy, amount Money, day string, at time.Time) []CustomerPayout {
	if c == nil {
		return nil
	}
	recent := c.since(at.Add(-policy.customerWindow()))
	if limit := policy.CustomerDailyAmount; limit != nil && c.Day.in(day).Amount+amount.Minor > limit.Minor {
		return c.since(at.Add(-max(longestDay, policy.customerWindow())))
	}
	if policy.CustomerCountMax > 0 && len(recent) >= policy.CustomerCountMax {
		return recent
	}
	return nil
}

// longestDay reaches back to the start of today in any time zone.
const longestDay = 2 * day24

func (p *Policy) customerWindow() time.Duration { return time.Duration(p.CustomerCountDays) * day24 }

// appendUncounted appends those payouts of a promise that are in a total but do not count.
func (r *request) appendUncounted(numbers []string, promise Promise, inTotal func(string) bool) []string {
	c := r.candidate
	own := c.Payout != nil && promise.has(func(p *Payout) bool { return p.No == c.No || c.others.includes(p.No) })
	largest := map[bool]*Payout{} // by Payout.Allowance, because an allowance is a limit of its own
	for _, p := range promise.payouts {
		soFar := largest[p.Allowance]
		larger := soFar == nil || p.outstanding() >= soFar.outstanding()
		if larger && inTotal(p.No) && !p.missedCustomer() {
			largest[p.Allowance] = p
		}
	}
	// Money that is only said not to have arrived is still owed. If it did not count, neither would that debt.
	denied := promise.newest(func(p *Payout) bool {
		return p.Delivery == DeliveryMisdirected && inTotal(p.No) && r.m.strangerOf(p).Finding != strangerFound
	})
	if denied != nil && len(largest) == 0 {
		largest[denied.Allowance] = denied
	}
	for _, p := range promise.payouts {
		counts := p == largest[p.Allowance] || p.isReceived() // both of a promise that is paid twice
		if own {                                              // a case that the merchant opened itself lifts no limit, or the owner could do so at will
			counts = p.No == c.No || p.isDoubtedByStaff()
		}
		if inTotal(p.No) && !counts && !slices.Contains(numbers, p.No) {
			numbers = append(numbers, p.No)
		}
	}
	return numbers
}

// missedCustomer reports whether the payout is PAID although the customer does not have its money.
func (p *Payout) missedCustomer() bool { return p.State == Paid && !p.Reached() }

// outstanding is the part of a payout's amount that has not come back, in minor units.
func (p *Payout) outstanding() int64 {
	if p.State == Returned {
		return 0
	}
	return p.Money.Minor - p.Recovered
}

// leaveOut takes payouts off the totals that the limits read.
func (r *request) leaveOut(numbers []string) {
	r.uncounted, r.order = numbers, r.purchase.without(numbers)
}

// without returns an order without some payouts. o may be nil. Do not modify the result.
func (o *Order) without(numbers []string) *Order {
	if o == nil || numbers == nil {
		return o
	}
	rest := *o
	rest.Payouts = nil
	for _, p := range o.Payouts {
		if slices.Contains(numbers, p.Payout) {
			rest.Count--
			rest.Amount -= p.Amount
		} else {
			rest.Payouts = append(rest.Payouts, p)
		}
	}
	return &rest
}

// customerDay is what the customer's payouts of today count toward their daily limit.
func (r *request) customerDay() Use {
	if r.customer == nil {
		return Use{Period: r.day}
	}
	day := r.customer.Day.in(r.day)
	if r.uncounted == nil {
		return day
	}
	for _, p := range r.customer.since(r.at.Add(-longestDay)) {
		if slices.Contains(r.uncounted, p.Payout) && p.At.In(r.zone).Format(time.DateOnly) == r.day {
			day.Amount = max(0, day.Amount-p.Amount)
		}
	}
	return day
}

// inDoubtBeside returns PayoutTerms.InDoubt for a request that is already linked to its promise.
func (m *Merchant) inDoubtBeside(t *PayoutTerms) *[]string {
	o := m.purchase(t.orderNo(), t.Order)
	if o == nil || o.Unpaid == nil {
		return nil
	}
	var all []string
	own := m.candidateFor(t).others
	for _, promise := range m.promisesOn(o) {
		doubted := promise.newest(func(p *Payout) bool { return p.Delivery == DeliveryUnconfirmed })
		if doubted != nil && promise.Current() == nil && !own.includes(doubted.No) {
			all = append(all, doubted.No)
		}
	}
	return Several(all)
}

// inDoubt returns the payouts that the request's InDoubt names.
func (r *request) inDoubt() (all []UnpaidPayout) {
	if r.terms.InDoubt == nil || r.order == nil {
		return nil
	}
	for _, u := range r.order.Unpaid {
		if slices.Contains(*r.terms.InDoubt, u.Payout) {
			all = append(all, u)
		}
	}
	return all
}

// countInDoubt adds those payouts to the order's totals.
func (r *request) countInDoubt() {
	for _, u := range r.inDoubt() {
		r.earlier += u.Amount
		if !u.Allowance {
			r.shared += u.Amount
		}
	}
}

// allowanceInDoubt is what they add to Order.allowanceUsed.
func (r *request) allowanceInDoubt() (minor int64) {
	for _, u := range r.inDoubt() {
		if u.Allowance || u.Reason == r.terms.Reason {
			minor += u.Amount
		}
	}
	return minor
}

// failedInDoubt is what they add to the order's count, which a returned payout has not left.
func (r *request) failedInDoubt() (n int) {
	for _, u := range r.inDoubt() {
		if !slices.ContainsFunc(r.order.Payouts, func(p OrderPayout) bool { return p.Payout == u.Payout }) {
			n++
		}
	}
	return n
}
