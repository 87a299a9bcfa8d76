package domain

// A policy can give one reason an allowance per order, usually for return postage. Such a payout
// compensates a cost beyond the order's price, so it is limited by the allowance and not by a share
// of what remains of that price.

// allowanceKey is the policy key, and the name of the failure that it causes.
const allowanceKey = "allowance_amount"

// allowanceFor returns the allowance that the policy gives a reason, or nil.
func (p *Policy) allowanceFor(reason string) *Money {
	if reason != p.AllowanceReason {
		return nil
	}
	return p.AllowanceAmount
}

// fromAllowance reports whether the payout is decided under the allowance. One that was requested
// without it keeps its place in the order's share, where later requests have counted it.
func (r *request) fromAllowance() bool {
	return r.policy.allowanceFor(r.terms.Reason) != nil && (r.payout == nil || r.payout.Allowance)
}

// checkAllowance counts all of the order's other payouts at every step, including later ones: no
// approval lifts the allowance, so there is no approver's view to preserve.
func checkAllowance(r *request) {
	if !r.appliesIf(r.fromAllowance()) {
		return
	}
	own := ""
	if r.payout != nil {
		own = r.payout.No
	}
	used := r.order.allowanceUsed(r.terms.Reason, own) + r.allowanceInDoubt()
	r.limitAmount(RuleOrderAmountExceeded, allowanceKey, r.policy.AllowanceAmount.Minor, used)
}

// refundedUnshipped reports whether the order was refunded with nothing to send back. Many sources
// leave such an order awaiting shipment, and report the refund only as an amount.
func (r *request) refundedUnshipped(state string) bool {
	switch state {
	case OrderRefunded:
		return isOneOf(r.terms.Order.State, refundedUnshipped)
	case OrderPaid:
		base := r.orderBase()
		_, denied, _ := r.policy.orderState(OrderRefunded)
		return denied && base <= 0 && base < r.terms.Order.Total.Minor
	}
	return false
}

// allowanceUsed is the total of the order's payouts, apart from one, that count against the
// allowance. A payout whose reason a restore has lost may have been for it.
func (o *Order) allowanceUsed(reason, except string) (minor int64) {
	if o == nil {
		return 0
	}
	for _, p := range o.Payouts {
		unknown := p.Lost && (p.Reason == "" || p.Reason == reasonUnknown)
		if p.Payout != except && (p.Allowance || p.Reason == reason || unknown) {
			minor += p.Amount
		}
	}
	return minor
}

// compensated is the total of the payouts that count against the order's price. o may be nil.
func (o *Order) compensated() int64 {
	if o == nil {
		return 0
	}
	minor := o.Amount
	for _, p := range o.Payouts {
		if p.Allowance {
			minor -= p.Amount
		}
	}
	return minor
}

// checkEnteredAllowance asks an approver before a replacement uses an allowance that its original had
// nothing to do with. Otherwise a compensation could outlive its order's refund as return postage.
func checkEnteredAllowance(r *request) {
	r.appliesIf(false) // in the table of checks, it shares the row of checkDoubts
	if r.chain == nil || r.recorded != nil {
		return
	}
	original := r.m.findPayout(r.chain.Payouts[0])
	related := original.Allowance || original.Reason == r.terms.Reason || original.Reason == reasonUnknown
	corrects := !r.candidate.others.has(func(p *Payout) bool { return p.Unsent != unsentWithdrawn })
	if r.fromAllowance() && !related && !corrects && r.candidate.No != original.No {
		r.fail(atRisk(riskAllowance, original.No))
	}
}
