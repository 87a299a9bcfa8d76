package domain

import "slices"

// Failing a payout by hand releases what it reserved, but does not stop its provider. Until another
// payout takes its place, requests for its order are decided as if it still stood. Each request
// records which payouts those were, so that requests of earlier releases replay without them.

// inDoubtName is the name of the failure that checkInDoubt reports.
const inDoubtName = "in_doubt"

// inDoubtBeside returns PayoutTerms.InDoubt for a request that is already linked to its chain.
func (m *Merchant) inDoubtBeside(t *PayoutTerms) *[]string {
	o := m.purchase(t.orderNo(), t.Order)
	if o == nil {
		return nil
	}
	var all []string
	for _, u := range o.Unpaid {
		p := m.findPayout(u.Payout)
		if p == nil || !p.InDoubt || m.chainOf(t).has(p.No) {
			continue
		}
		stands := func(other OrderPayout) bool { return other.Amount > 0 && p.Chain.has(other.Payout) }
		if !slices.ContainsFunc(o.Payouts, stands) {
			all = append(all, p.No)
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

// checkInDoubt applies whatever the policy says of duplicates. The requester has to say whether a
// similar request replaces the payout or comes on top of it.
func checkInDoubt(r *request) {
	for _, u := range r.inDoubt() {
		if r.terms.resembles(u.Reason, u.Amount) && !r.terms.confirms(u.Payout) {
			r.fail(Failure{Rule: RuleDuplicateSuspected, Name: inDoubtName, Earlier: u.Payout})
		}
	}
}

// risksSecondPayment reports whether approving the failure accepts that a promise may be paid twice.
func (f Failure) risksSecondPayment() bool {
	return f.Rule == RuleReplacementAtRisk || f.Rule == RuleDuplicateSuspected && f.Name == inDoubtName
}
