package domain

import "slices"

// Cancelling or rejecting a replacement, for example to correct a typo, does not end the debt that
// it was to pay. Only closing does, because that records a reason. Nor does declining a payout that
// could not have gone on anyway, for a reason that is not its customer's doing.

// standsIn reports whether another payout may be off the list of unpaid customers because of an open one.
func (m *Merchant) standsIn(p *Payout) bool {
	o := m.findOrder(p.Order)
	return p.Chain != nil || o != nil && slices.ContainsFunc(o.Guesses, func(g Guess) bool { return g.Sure && g.Later == p.No })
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

// isMisaddressed reports whether the order, which may be nil, has been corrected to another account
// or customer than an open payout's.
func (m *Merchant) isMisaddressed(p *Payout, order *OrderFacts) bool {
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

// declineLeavesUnpaid is StillUnpaid for an open payout that a person rejects or cancels. order is as it
// is now, or nil.
func (m *Merchant) declineLeavesUnpaid(p *Payout, order *OrderFacts) bool {
	undecided := m.standsIn(p) || m.isBlocked(p) || m.isMisaddressed(p, order)
	return undecided && m.chainOwes(p)
}

// chainOwes reports whether no other payout of p's chain has paid its customer or been closed.
func (m *Merchant) chainOwes(p *Payout) bool {
	triedSince := false // a later payout has left the customer unpaid, which overrules a closing
	for _, no := range slices.Backward(p.chain().Payouts) {
		other := m.findPayout(no)
		if other == p {
			continue
		}
		if other.Reached() || m.resentBy(other) != "" || other.Waived && !triedSince {
			return false
		}
		triedSince = triedSince || other.State != Cancelled && other.State != Rejected
	}
	return true
}
