package domain

import "slices"

// Taking a request back makes no debt, and ends none. Declining the replacement of a payout that let its
// customer down leaves them unpaid: only closing ends that debt, because it records a reason. So does
// declining a payout that could not have gone on anyway, for a reason that is not its customer's doing.

// Values of Payout.Unsent.
const (
	unsentWithdrawn  = "withdrawn"  // a person declined it, and that listed nobody
	unsentUnanswered = "unanswered" // its customer is listed only until an approver answers
)

// owesAfter reports whether these payouts have left a debt that remains if the next one ends as
// Cancelled or Rejected.
func (pr Promise) owesAfter(end PayoutState) bool {
	if pr.has((*Payout).isHeld) { // its case is still to be decided
		return false
	}
	answered := end == Rejected
	for _, p := range slices.Backward(pr.payouts) {
		neverSent := p.State.GaveBack() && p.State != Failed
		switch {
		case p.Mistaken && neverSent: // it neither makes a debt, nor answers an earlier request
			continue
		case p.Unsent == "", !p.State.GaveBack():
			return true
		case p.Unsent == unsentUnanswered && !answered:
			return true
		}
		answered = true
	}
	return false
}

// noteDeclined folds a cancellation, or a person's rejection, into Payout.Unsent, after the payout's row.
func (m *Merchant) noteDeclined(p *Payout) {
	others := m.candidateOf(p).others
	awaitsAnswer := others.owesAfter(Cancelled) && !others.owesAfter(Rejected)
	switch {
	case !p.hasRow():
		p.Unsent = unsentWithdrawn
	case p.State == Cancelled && awaitsAnswer:
		p.Unsent = unsentUnanswered
	}
}

// due is the amount to pay again: that of the newest payout, except for a mistake, and for a declined attempt
// to pay an earlier one.
func (pr Promise) due() Money {
	amount := pr.firstMeant().Money
	for i, p := range pr.payouts {
		earlier := Promise{pr.m, pr.payouts[:i]}
		declined := p.State == Cancelled || p.State == Rejected
		stoodIn := earlier.owesAfter(p.State) || earlier.has((*Payout).isHeld)
		wasAttempt := declined && stoodIn
		if !p.Mistaken && !wasAttempt {
			amount = p.Money
		}
	}
	return amount
}

// declineLeavesUnpaid is StillUnpaid for an open payout that a person ends as Cancelled or Rejected. owed is
// set if that person says so. order is as it is now, or nil.
func (m *Merchant) declineLeavesUnpaid(p *Payout, end PayoutState, owed bool, order *OrderFacts) bool {
	others := m.PromiseOf(p).without(p)
	if others.has((*Payout).isReceived) || others.closingStands() {
		return false
	}
	standsIn := others.owesAfter(end)
	inDoubt := m.PromiseOf(p).predatesGap() // withdrawing it would let a new request pass unasked
	orderChanged := slices.ContainsFunc(p.Excess, func(f Failure) bool {
		return f.Rule == RuleOrderStateForbidden || f.Name == "order_percent_max"
	})
	refusesAccount := p.claimed() && p.State == AwaitingApproval && !orderChanged // the customer has had the link
	return owed || standsIn || inDoubt || refusesAccount || m.isBlocked(p) || m.isMisaddressed(p, order)
}

// isBlocked reports whether the state of the merchant or of the requester stops an open payout.
func (m *Merchant) isBlocked(p *Payout) bool {
	if p.State == Authorized || p.claimed() { // it outlasts its requester's rights
		return len(m.HeldBackBy()) > 0
	}
	r := m.request(&Meta{EffectiveAt: m.At, Actor: p.By}, nil)
	defer r.done()
	r.evaluate(atResend) // the rules of a code, without those of the order
	return len(r.failures) > 0
}

// isMisaddressed reports whether a case calls an open payout's account somebody else's, or its order,
// which may be nil, has been corrected to another account or customer.
func (m *Merchant) isMisaddressed(p *Payout, order *OrderFacts) bool {
	if m.strangerOf(p).Finding != "" && !p.overrulesStranger() {
		return true
	}
	if order == nil || p.Basis == nil {
		return false
	}
	r := m.request(&Meta{EffectiveAt: m.At, Actor: p.By}, nil)
	defer r.done()
	r.payout = p
	r.restoreTerms(p.Basis.news(p.No, order))
	r.describePayee(nil)
	return r.payee.outdated || r.otherCustomer()
}
