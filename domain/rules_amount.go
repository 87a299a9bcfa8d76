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
// passes). A request that references the earlier payout passes.
func checkDuplicate(r *request) {
	minutes := r.policy.DuplicateMinutes
	if r.m.followedCase(r.terms) != nil {
		return
	}
	if minutes == 0 && !r.account.Automated() { // a program may retry under a new key
		checkOrderless(r)
		return
	}
	sameOrder := cmp.Or(r.order.latest(r.terms.Reason), r.order.latest("")) // see LostOrderNamed.Reason
	sameAmount := ""
	window := time.Duration(minutes) * time.Minute
	recent := r.customer.since(r.at.Add(-window))
	for i := len(recent) - 1; i >= 0 && sameAmount == ""; i-- {
		if recent[i].Amount == r.terms.Money.Minor {
			sameAmount = recent[i].Payout
		}
	}
	if named := r.terms.Earlier; named != "" && (named == sameOrder || named == sameAmount) {
		return
	}
	if sameOrder != "" {
		r.fail(Failure{Rule: RuleDuplicateSuspected, Name: "order_and_reason", Earlier: sameOrder})
	}
	if sameAmount != "" && sameAmount != sameOrder {
		r.fail(Failure{Rule: RuleDuplicateSuspected, Name: "customer_and_amount", Earlier: sameAmount})
	}
	checkOrderless(r)
}

// checkPaidMeanwhile: a waiting payout needs approval if another one for the same order and reason
// turns out to be paid, after it had failed or a restore had lost it.
func checkPaidMeanwhile(r *request) {
	if !r.paidMeanwhile() || r.policy.DuplicateMinutes == 0 && !r.account.Automated() {
		return
	}
	for _, other := range slices.Backward(r.order.Payouts) {
		if other.Payout != r.payout.No && (other.Reason == r.terms.Reason || other.Reason == "") {
			r.fail(Failure{Rule: RuleDuplicateSuspected, Name: "paid_meanwhile", Earlier: other.Payout})
			return
		}
	}
}
