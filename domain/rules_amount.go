package domain

import (
	"cmp"
	"slices"
	"time"
)

func checkAmountMin(r *request) {
	limit := r.policy.AmountMin
	if limit == nil {
		return
	}
	if below := r.terms.Money.Minor < limit.Minor; r.needsFigures(below) {
		r.report(below, Failure{Rule: RuleAmountBelowMin, Name: "amount_min", Unit: r.unit(), Limit: limit.Amount(), Asked: r.terms.Money.Amount()})
	}
}

// checkAmountMax: if approval can lift the maximum, the order's earlier payouts count toward it.
func checkAmountMax(r *request) {
	if limit := r.policy.AmountMax; limit != nil {
		r.limitThreshold(RuleAmountAboveMax, "amount_max", limit.Minor, r.splitOff(RuleAmountAboveMax))
	}
}

// checkDuplicate flags a second payout for the same order and reason at any time, or for
// the same customer and amount within the policy's window (a request exactly at its end
// passes). A payout that the request confirms or replaces is not flagged.
func checkDuplicate(r *request) {
	t, minutes := r.terms, r.policy.DuplicateMinutes
	if r.m.followedCase(t) != nil {
		return
	}
	checkInDoubt(r)
	if minutes == 0 && !r.account.Automated() { // a program may retry under a new key
		checkOrderless(r)
		return
	}
	sameOrder := cmp.Or(r.order.latest(t.Reason, r.chain), r.order.latest("", r.chain)) // see LostOrderNamed.Reason
	sameAmount := ""
	window := time.Duration(minutes) * time.Minute
	recent := r.customer.since(r.at.Add(-window))
	for i := len(recent) - 1; i >= 0 && sameAmount == ""; i-- {
		if recent[i].Amount == t.Money.Minor && !r.chain.has(recent[i].Payout) {
			sameAmount = recent[i].Payout
		}
	}
	if named := t.Earlier; named != "" && (named == sameOrder || named == sameAmount) {
		// Earlier can name only one of the two, so it stands for both if it is the newer one: the
		// requester has then been shown both. Releases without AdditionalTo accepted either.
		if t.AdditionalTo == nil || named == newerOf(recent, sameOrder, sameAmount) {
			return
		}
	}
	if sameOrder != "" && !t.confirms(sameOrder) {
		r.fail(Failure{Rule: RuleDuplicateSuspected, Name: "order_and_reason", Earlier: sameOrder})
	}
	if sameAmount != "" && sameAmount != sameOrder && !t.confirms(sameAmount) {
		r.fail(Failure{Rule: RuleDuplicateSuspected, Name: "customer_and_amount", Earlier: sameAmount})
	}
	checkOrderless(r)
}

// confirms reports whether the request says that it comes on top of a payout.
func (t *PayoutTerms) confirms(payout string) bool {
	return payout == t.Earlier || slices.Contains(Each(t.AdditionalTo), payout)
}

// newerOf returns the newer of two payouts of a customer, or a if neither is recent.
func newerOf(recent []CustomerPayout, a, b string) string {
	for _, p := range slices.Backward(recent) {
		if p.Payout == a || p.Payout == b {
			return p.Payout
		}
	}
	return a
}

// checkPaidMeanwhile: a waiting payout needs approval if another one for the same order and reason
// turns out to be paid, after it had failed or a restore had lost it.
func checkPaidMeanwhile(r *request) {
	if !r.paidMeanwhile() || r.policy.DuplicateMinutes == 0 && !r.account.Automated() {
		return
	}
	for _, other := range slices.Backward(r.order.Payouts) {
		outside := other.Payout != r.payout.No && !r.chain.has(other.Payout) // a chain has its own rule
		if outside && (other.isFor(r.terms.Reason) || other.Reason == "") {
			r.fail(Failure{Rule: RuleDuplicateSuspected, Name: "paid_meanwhile", Earlier: other.Payout})
			return
		}
	}
}
