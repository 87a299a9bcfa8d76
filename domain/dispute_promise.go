package domain

import "time"

// A dispute can change what a promise is made of and where it stands: it casts doubt on a payout, its
// follow-up may join the promise, and its outcome may find that the money did not arrive.

// aboutArrival reports whether the complaint is that the customer does not have the money. k may be nil.
func (k *Case) aboutArrival() bool {
	return k != nil && (k.Kind == DisputeNotReceived || k.Kind == DisputeWrongPayee)
}

// followUpJoins reports whether a case's follow-up pays the promise of payout p. It does if it repeats p, or
// if an approver has to weigh the two. A smaller one, or a larger one for another reason, may be a second
// compensation.
func (k *Case) followUpJoins(p *Payout, amount Money, reason string) bool {
	raises := amount.Minor > p.Money.Minor && reason == p.Reason
	repeats := amount == p.Money || raises
	switch {
	case p.Reached() && p.Closing != closedByRepayment:
		return repeats && k.aboutArrival()
	case p.mayHaveSettled():
		return true
	}
	return repeats && k.Kind != DisputeUnderpaid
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

// owedBeside returns the payout that an underpaid customer lacks too, if the case's follow-up names it neither
// in Replaces nor in AdditionalTo. Only the requester knows whether the follow-up includes its amount.
func (m *Merchant) owedBeside(t *PayoutTerms, at time.Time) *Payout {
	k := m.followedCase(t)
	if k == nil || k.Kind != DisputeUnderpaid || t.Replaces != "" {
		return nil
	}
	disputed := m.findPayout(t.Earlier)
	if disputed == nil { // the case is about a refused request
		return nil
	}
	promise := m.PromiseOf(disputed)
	if !promise.owes(at) || !t.mayJoin(promise) {
		return nil
	}
	return promise.representative()
}

// noteFollowUp folds that a payout follows up a case about another, for a reason.
func (m *Merchant) noteFollowUp(disputed *Payout, k *Case, followUp *Payout, reason string) {
	if k == nil || k.Kind == DisputeUnderpaid {
		return
	}
	followUp.Follows, followUp.FollowsSince = disputed.No, followUp.Began
	if k.followUpJoins(disputed, followUp.Money, reason) {
		m.join(disputed, followUp)
	}
}

// noteComplaint folds a complaint into its payout.
func (m *Merchant) noteComplaint(p *Payout, k *Case, by Actor) {
	switch {
	case !k.aboutArrival():
	case k.External:
		p.DoubtedBy = SideCustomer
	case by.Role == RoleAgent:
		p.DoubtedBy = doubtedByAgent
	default:
		p.DoubtedBy = SideMerchant
	}
	m.notePlainlyPaid(p)
	if !k.doubtsAccount() {
		return
	}
	m.noteStranger(p, strangerDisputed)
	if p.State == Paid {
		m.noteAccount(p, true)
	}
}

// madeUpFor reports whether a follow-up or a replacement pays the promise in place of a disputed payout, or
// keeps the customer listed for it.
func (m *Merchant) madeUpFor(disputed *Payout, k *Case, e *DisputeResolved) bool {
	named := m.findPayout(e.FollowUp)
	if named != nil && k.aboutArrival() && named.Money.Minor >= disputed.Money.Minor {
		return true
	}
	return m.PromiseOf(disputed).has(func(p *Payout) bool { return p.Began > disputed.Began && p.looksAfterCustomer() })
}

// looksAfterCustomer reports whether the payout is on its way, is with its customer, or lists them as unpaid.
func (p *Payout) looksAfterCustomer() bool { return p.IsOpen() || p.isHeld() || p.hasRow() }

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
	e.RestOwed, e.RestPaid = m.restAfter(k, &e)
	// Only the event says this, so that what releases up to 0.6.0 upheld keeps its meaning.
	neverArrived := k.aboutArrival() && e.Outcome == DisputeUpheld && e.RepaidBy != SideCustomer
	switch {
	case p == nil:
		e.StillUnpaid = false
	case p.Reached():
		missed := neverArrived || m.deliveryAfter(p, k, &e) != ""
		e.StillUnpaid = missed && !m.madeUpFor(p, k, &e)
	default: // the promise may have been closed or withdrawn
		e.StillUnpaid = neverArrived && e.FollowUp == "" && !m.PromiseOf(p).has((*Payout).looksAfterCustomer)
	}
	return e
}

// noteResolved folds a case's outcome into its payout and promise. k may be nil.
func (m *Merchant) noteResolved(p *Payout, k *Case, e *DisputeResolved, at time.Time) {
	delivery, reached := m.deliveryAfter(p, k, e), p.Reached()
	switch {
	case !e.StillUnpaid:
	case !reached:
		m.PromiseOf(p).questionClosings()
	case delivery == "":
		delivery = DeliveryMisdirected
	}
	followUp := m.findPayout(e.FollowUp)
	if followUp != nil {
		m.noteFollowUp(p, k, followUp, p.Reason) // whoever names it says what it was for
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
	}
	p.DoubtedBy = ""
	if e.RepaidBy == SideCustomer {
		p.NotReceived = false
	} else if k.aboutArrival() && e.Outcome == DisputeUpheld {
		p.NotReceived = delivery == DeliveryMisdirected || p.State == Returned
		p.Unsent = "" // the merchant has agreed that it owes the money
	}
	m.noteDelivery(p, delivery)
	m.noteAbandonedAccount(p, followUp)
	m.noteAbandonedAccount(p, m.PromiseOf(p).Current())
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

// noteAbandonedAccount takes an account off its order if money did not arrive there, and staff pay another
// instead. next may be nil.
func (m *Merchant) noteAbandonedAccount(p, next *Payout) {
	movedOn := next != nil && next.Began > p.Began && next.account() != p.account()
	if p.Delivery == DeliveryMisdirected && movedOn {
		m.noteAccount(p, true)
	}
}
