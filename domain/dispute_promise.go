package domain

import "time"

// A dispute can change what a promise is made of and where it stands: it casts doubt on a payout, its
// follow-up may join the promise, and its outcome may find that the money did not arrive.

// aboutArrival reports whether the complaint is that the customer does not have the money. k may be nil.
func (k *Case) aboutArrival() bool {
	return k != nil && (k.Kind == DisputeNotReceived || k.Kind == DisputeWrongPayee)
}

// followUpJoins reports whether a case's follow-up of an amount pays the disputed payout's promise.
// A smaller one does so only where an approver has to weigh the two.
func (k *Case) followUpJoins(disputed *Payout, amount Money) bool {
	if disputed.Reached() {
		return k.aboutArrival() && amount.Minor >= disputed.Money.Minor
	}
	return !disputed.owesMoreThan(amount)
}

// owesMoreThan reports whether the payout came to nothing, and a follow-up of an amount falls short of it.
func (p *Payout) owesMoreThan(amount Money) bool {
	return amount.Minor < p.Money.Minor && p.share() == shareNone && !p.isClosed()
}

// followed returns the disputed payout that a request follows up, and its case. Both are nil if there
// is none. The follow-up of an underpaid case is a promise of its own, and follows nothing.
func (m *Merchant) followed(t *PayoutTerms) (*Payout, *Case) {
	k := m.caseNamedBy(t)
	if k == nil || k.Kind == DisputeUnderpaid {
		return nil, nil
	}
	disputed := m.findPayout(t.Earlier)
	if disputed == nil { // the case is about a refused request
		return nil, nil
	}
	return disputed, k
}

// noteFollowUp folds that a payout follows up a case about another.
func (m *Merchant) noteFollowUp(disputed *Payout, k *Case, followUp *Payout) {
	if k == nil || k.Kind == DisputeUnderpaid {
		return
	}
	followUp.Follows, followUp.FollowsSince = disputed.No, followUp.Began
	if k.followUpJoins(disputed, followUp.Money) {
		m.join(disputed, followUp)
	}
}

// noteComplaint folds a complaint into its payout.
func (m *Merchant) noteComplaint(p *Payout, k *Case) {
	switch {
	case !k.aboutArrival():
	case k.External:
		p.DoubtedBy = SideCustomer
	default:
		p.DoubtedBy = SideMerchant
	}
	m.notePlainlyPaid(p)
	if k.doubtsAccount() && p.State == Paid {
		m.noteAccount(p, true)
		m.noteStranger(p, strangerDisputed)
	}
}

// madeUpFor reports whether a follow-up or a replacement pays the promise in place of a disputed payout, or
// keeps the customer listed for it.
func (m *Merchant) madeUpFor(disputed *Payout, k *Case, e *DisputeResolved) bool {
	named := m.findPayout(e.FollowUp)
	if named != nil && k.aboutArrival() && named.Money.Minor >= disputed.Money.Minor {
		return true
	}
	return m.PromiseOf(disputed).has(func(p *Payout) bool {
		standsIn := p.IsOpen() || p.isHeld() || p.hasRow()
		return p.Began > disputed.Began && standsIn
	})
}

// deliveryAfter returns Payout.Delivery after the outcome of a case about it. k may be nil.
func (m *Merchant) deliveryAfter(p *Payout, k *Case, e *DisputeResolved) Delivery {
	if p.State != Paid || p.Backfilled || e.Outcome != DisputeUpheld {
		return p.Delivery
	}
	allBack := e.Recovered != nil && p.Recovered+e.Recovered.Minor == p.Money.Minor
	fromProvider := p.repaidBy(repaidByProvider)
	switch {
	case e.RepaidBy == SideCustomer && p.Delivery == DeliveryCredited && fromProvider == 0:
		return ""
	case e.RepaidBy == SideCustomer, p.Delivery == DeliveryMisdirected:
		return p.Delivery
	case e.findsStranger(k):
		return DeliveryMisdirected
	case allBack && e.RepaidBy == repaidByProvider && fromProvider == p.Recovered:
		return DeliverySentBack
	case k.aboutArrival() && (allBack || m.madeUpFor(p, k, e)):
		return DeliveryMisdirected
	}
	return p.Delivery
}

// resolution is the event of a case's outcome, with what the ledger sets.
func (m *Merchant) resolution(c ResolveDispute) DisputeResolved {
	e := DisputeResolved(c)
	p, k := m.findPayout(e.Payout), m.openCase(e.Payout)
	if p == nil || !p.Reached() || p.Backfilled {
		e.StillUnpaid = false
		return e
	}
	// Only the event says this, so that what releases up to 0.6.0 upheld keeps its meaning.
	neverArrived := k.aboutArrival() && e.Outcome == DisputeUpheld && e.RepaidBy != SideCustomer
	missed := neverArrived || m.deliveryAfter(p, k, &e) != ""
	e.StillUnpaid = missed && !m.madeUpFor(p, k, &e)
	return e
}

// noteResolved folds a case's outcome into its payout and promise. k may be nil.
func (m *Merchant) noteResolved(p *Payout, k *Case, e *DisputeResolved, at time.Time) {
	delivery, reached := m.deliveryAfter(p, k, e), p.Reached()
	if e.StillUnpaid && delivery == "" {
		delivery = DeliveryMisdirected
	}
	followUp := m.findPayout(e.FollowUp)
	if followUp != nil {
		m.noteFollowUp(p, k, followUp)
	}
	switch {
	case e.findsStranger(k):
		m.noteAccount(p, true)
		m.noteStranger(p, strangerFound)
	case k.doubtsAccount():
		m.forgetStranger(p)
		if reached {
			m.noteAccount(p, false)
		}
	case delivery == DeliveryMisdirected && followUp != nil && followUp.account() != p.account(): // staff gave that account up
		m.noteAccount(p, true)
	}
	p.DoubtedBy = ""
	m.noteDelivery(p, delivery)
	if delivery == DeliveryMisdirected && p.Closing == closedByRepayment { // it was not the customer who paid it back
		p.Closing = ""
	}
	if e.Recovered != nil {
		m.noteRepayment(p, Repayment{Dispute: e.Dispute, By: e.RepaidBy, Minor: e.Recovered.Minor})
	}
	if e.StillUnpaid || p.Closing == closedByRepayment {
		m.noteUnpaid(p, *e, at)
	}
}
