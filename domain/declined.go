package domain

import "slices"

// Cancelling or rejecting a promise's only payout withdraws the promise. Declining a further payout, for
// example to correct a typo, does not end the debt that it was to pay: only closing does, because that
// records a reason. Nor does declining a payout that could not have gone on anyway, for a reason that
// is not its customer's doing.

// declineLeavesUnpaid is StillUnpaid for an open payout that a person rejects or cancels. owed is set if
// that person says so. order is as it is now, or nil.
func (m *Merchant) declineLeavesUnpaid(p *Payout, owed bool, order *OrderFacts) bool {
	others := m.PromiseOf(p).without(p)
	if others.has((*Payout).isReceived) || others.closingStands() {
		return false
	}
	firstFollowUp := p.Chain == nil && len(others.payouts) == 1 && others.first().isHeld() // its case is still to be decided
	standsIn := p.Promise != nil && !firstFollowUp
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
	if m.strangerOf(p).Finding != "" {
		return true
	}
	if order == nil || p.Basis == nil {
		return false
	}
	r := m.request(&Meta{EffectiveAt: m.At, Actor: p.By}, nil)
	defer r.done()
	r.payout = p
	r.restoreTerms(p.Basis.news(order))
	r.describePayee(nil)
	return r.payee.outdated || r.otherCustomer()
}
