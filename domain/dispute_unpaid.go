package domain

import (
	"slices"
	"time"
)

// A dispute can change whether a customer is paid: a paid payout may turn out to have reached
// somebody else, and a follow-up may pay the promise of a payout that comes back later.

// Reached reports whether the payout is paid, and no dispute has found that its customer did not get it.
func (p *Payout) Reached() bool { return p.State == Paid && !p.Misdirected }

// aboutArrival reports whether the complaint is that the customer does not have the money. k may be nil.
func (k *Case) aboutArrival() bool {
	return k != nil && (k.Kind == DisputeNotReceived || k.Kind == DisputeWrongPayee)
}

// noteFollowUp folds a case's follow-up into the disputed payout. That is nil for a refused request,
// and the opening state of an evidence bundle may lack either.
func (m *Merchant) noteFollowUp(p *Payout, k *Case, followUp string) {
	if p == nil || k == nil || k.Kind == DisputeUnderpaid {
		return
	}
	if p.Resent && !k.aboutArrival() { // the earlier one matters more
		return
	}
	p.FollowUp, p.Resent = followUp, k.aboutArrival()
	m.idle(ColdPayout, p.No, &p.resident)
}

// outsideFollowUp returns the payout's follow-up, unless that is a replacement like any other.
func (p *Payout) outsideFollowUp() string {
	if p.Chain.has(p.FollowUp) {
		return ""
	}
	return p.FollowUp
}

// resentBy returns the payout that pays p's promise in full as its follow-up, or keeps the customer in
// view for it: the follow-up itself, or a replacement of it. It is "" if there is none.
func (m *Merchant) resentBy(p *Payout) string {
	o, followUp := m.findOrder(p.Order), p.outsideFollowUp()
	if o == nil || followUp == "" || !p.Resent {
		return ""
	}
	covers := func(no string, chain *Chain, minor int64) bool {
		return (no == followUp || chain.has(followUp)) && minor >= p.Money.Minor
	}
	for _, other := range o.Unpaid {
		if other.Listed && covers(other.Payout, other.Chain, other.Amount) {
			return other.Payout
		}
	}
	for _, other := range slices.Backward(o.Payouts) {
		if covers(other.Payout, other.Chain, other.Amount) {
			return other.Payout
		}
	}
	return ""
}

// resentAfter is resentBy for the payout of a case that is being resolved.
func (m *Merchant) resentAfter(p *Payout, e *DisputeResolved) string {
	named := m.findPayout(e.FollowUp)
	if named != nil && m.openCase(p.No).aboutArrival() && named.Money.Minor >= p.Money.Minor {
		return named.No
	}
	return m.resentBy(p)
}

// markMisdirected sets DisputeResolved.StillUnpaid in a command's events.
func (m *Merchant) markMisdirected(events []Event) {
	for i, e := range events {
		if resolved, ok := e.(DisputeResolved); ok {
			resolved.StillUnpaid = m.leavesUnpaid(&resolved)
			events[i] = resolved
		}
	}
}

func (m *Merchant) leavesUnpaid(e *DisputeResolved) bool {
	p := m.findPayout(e.Payout)
	if p == nil || !p.Reached() || p.Backfilled || e.Outcome != DisputeUpheld {
		return false
	}
	k := m.openCase(p.No)
	allBack := e.Recovered != nil && p.Recovered+e.Recovered.Minor == p.Money.Minor
	neverArrived := allBack && k.aboutArrival() && e.RepaidBy != SideCustomer
	return (e.findsStranger(k) || neverArrived) && m.resentAfter(p, e) == ""
}

// closeFollowedUp appends a closing for each payout that a command would leave unpaid although its
// follow-up has taken its place.
func (m *Merchant) closeFollowedUp(events []Event, at time.Time) []Event {
	for _, e := range events {
		var p *Payout
		instead := ""
		switch e := e.(type) {
		case PayoutReturned:
			p = m.findPayout(e.Payout)
			if p != nil {
				instead = m.resentBy(p)
			}
		case DisputeResolved:
			p = m.findPayout(e.Payout)
			if p != nil {
				instead = m.resentAfter(p, &e)
			}
		}
		if instead != "" && p.unpaidAfter(events, at) {
			events = append(events, UnpaidClosed{Payout: p.No, Instead: instead})
		}
	}
	return events
}

// unpaidAfter reports whether a payout that has ended is unpaid after the events of a command.
func (p *Payout) unpaidAfter(events []Event, at time.Time) bool {
	unpaidAt := p.UnpaidAt
	for _, e := range events {
		if e.spec().payout == p.No {
			unpaidAt = UnpaidAfter(e, at, unpaidAt)
		}
	}
	return !unpaidAt.IsZero() && !p.Backfilled
}
