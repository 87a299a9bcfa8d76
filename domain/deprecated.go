package domain

import (
	"slices"
	"time"
)

// Release 0.6.0 exported the links and flags by which it related payouts. This file keeps their values
// for programs that read them. The promise has taken their place: no decision reads them, except for
// Guess.Sure (see earlier_replacement.go).

// maxOrderGuesses and maxOrderWithdrawn limit Order.Guesses and Order.Withdrawn.
const (
	maxOrderGuesses   = 1000
	maxOrderWithdrawn = 10
)

// Guess says that an earlier release accepted a payout while another one of the order had not
// reached the customer, or that a request did not declare itself additional (see guessUndeclared).
//
// Deprecated: Use [Merchant.PromiseOf] and [Merchant.Replaceable].
type Guess struct {
	Earlier, Later string
	// Unpaid is set if the earlier one's customer counted as unpaid. Otherwise it was only on its way,
	// or the guess is about an undeclared request: then it only concerns the earlier one's replacements,
	// and proof of its payment after it had ended.
	Unpaid bool `json:",omitempty"`
	// Sure is set while the later one takes the earlier one off the list: see SureReplaced.
	Sure bool `json:",omitempty"`
	// Overlap is set if both were open at once. Both may be paid, so it only concerns the replacements
	// of Earlier, which here may also be the one that was requested second.
	Overlap bool `json:",omitempty"`
}

// outstanding returns a guess for each payout of an order that a request could replace. o may be nil.
func (m *Merchant) outstanding(o *Order, request string, at time.Time) (all []Guess) {
	if o == nil {
		return nil
	}
	for _, u := range o.Unpaid {
		all = append(all, Guess{Earlier: u.Payout, Later: request, Unpaid: true})
	}
	for _, standing := range o.Payouts {
		if p := m.openPayout(standing.Payout); p != nil && p.atRail() && !p.Backfilled {
			all = append(all, Guess{Earlier: p.No, Later: request, Unpaid: p.IsUnpaid(at)})
		}
	}
	return all
}

// guessReplaced folds a request that does not say whether it replaces a payout. o may be nil.
func (m *Merchant) guessReplaced(o *Order, e *PayoutRequested, replaced string, at time.Time) {
	if e.Replaces != "" || e.Confirm == ConfirmRecovered {
		return
	}
	m.guessUndeclared(o, e, at)
	if e.Outstanding > 0 {
		return
	}
	guesses := m.outstanding(o, e.Payout, at)
	if guesses == nil {
		return
	}
	for i := range guesses {
		guesses[i].Sure = guesses[i].Earlier == replaced
	}
	all := slices.Concat(o.Guesses, guesses)
	o.Guesses = all[max(0, len(all)-maxOrderGuesses):]
}

// noteGuessed folds an event about a payout of the order, after the payout's state.
func (o *Order) noteGuessed(p *Payout, e Event) {
	if i := slices.IndexFunc(o.Payouts, func(q OrderPayout) bool { return q.Payout == p.No }); i >= 0 {
		o.Payouts[i].Returned = p.State == Returned
	}
	o.noteWithdrawn(p, e)
	withdrawn := false
	switch e.(type) {
	case PayoutCancelled, PayoutRejected:
		withdrawn = Withdrawn(p.State, p.UnpaidAt)
	}
	for i, g := range o.Guesses {
		if g.Later == p.No && withdrawn || g.Earlier == p.No && p.State == Paid {
			o.Guesses[i].Sure = false
		}
	}
}

// guessUndeclared folds a request that replaces nothing. o may be nil.
func (m *Merchant) guessUndeclared(o *Order, e *PayoutRequested, at time.Time) {
	if o == nil || e.isImport() {
		return
	}
	candidates := slices.Clone(o.Withdrawn)
	if e.Outstanding > 0 { // otherwise there are none, or guessReplaced has them
		for _, g := range m.outstanding(o, e.Payout, at) {
			if g.Unpaid {
				candidates = append(candidates, g.Earlier)
			}
		}
	}
	for _, no := range candidates {
		if !slices.Contains(Each(e.AdditionalTo), no) {
			o.Guesses = append(slices.Clip(o.Guesses), Guess{Earlier: no, Later: e.Payout})
		}
	}
	if overlaps := m.overlaps(o, e, candidates); overlaps != nil {
		o.Guesses = slices.Concat(o.Guesses, overlaps)
	}
	o.Guesses = o.Guesses[max(0, len(o.Guesses)-maxOrderGuesses):]
}

// overlaps returns the guesses between a request and the order's open payouts, except the known ones.
func (m *Merchant) overlaps(o *Order, e *PayoutRequested, known []string) (all []Guess) {
	for _, standing := range o.Payouts {
		p := m.openPayout(standing.Payout)
		if p == nil || p.Backfilled || p.No == e.Payout || e.confirms(p.No) || slices.Contains(known, p.No) {
			continue
		}
		switch {
		case p.isAhead(): // either of the two may be the one that is abandoned
			all = append(all, Guess{Earlier: p.No, Later: e.Payout, Overlap: true}, Guess{Earlier: e.Payout, Later: p.No, Overlap: true})
		case e.Outstanding > 0: // otherwise guessReplaced has it
			all = append(all, Guess{Earlier: p.No, Later: e.Payout, Overlap: true})
		}
	}
	return all
}

// noteWithdrawn folds an event about a payout into Order.Withdrawn, after the payout's state.
func (o *Order) noteWithdrawn(p *Payout, e Event) {
	switch e.(type) {
	case PayoutCancelled, PayoutRejected:
		if Withdrawn(p.State, p.UnpaidAt) {
			all := append(slices.Clip(o.Withdrawn), p.No)
			o.Withdrawn = all[max(0, len(all)-maxOrderWithdrawn):]
		}
	case PayoutReplaced:
		o.Withdrawn = Each(Several(slices.DeleteFunc(slices.Clone(o.Withdrawn), func(no string) bool { return no == p.No })))
	}
}

// mirrorDelivery keeps Payout.InDoubt and Payout.Misdirected.
func (p *Payout) mirrorDelivery() {
	p.InDoubt = p.Delivery == DeliveryUnconfirmed
	p.Misdirected = p.Delivery == DeliveryMisdirected || p.Delivery == DeliverySentBack
}

// mirrorClosing keeps Payout.Waived and Payout.WasWaived.
func (p *Payout) mirrorClosing(e UnpaidClosed) {
	p.Waived = e.Instead == ""
	p.WasWaived = p.WasWaived || p.Waived
}

// mirrorUnpaid keeps Payout.Waived after Payout.UnpaidAt has taken an event.
func (p *Payout) mirrorUnpaid(e Event) {
	paid, isPayment := e.(PayoutPaid)
	arrived := isPayment && !paid.Retakes() // the transfer that somebody had stopped waiting for
	p.Waived = p.Waived && p.UnpaidAt.IsZero() && !arrived
}

// mirrorFollowUp keeps Payout.FollowUp and Payout.Resent of a disputed payout. That is nil for a refused
// request, and the opening state of an evidence bundle may lack it or its case.
func (m *Merchant) mirrorFollowUp(p *Payout, k *Case, followUp string) {
	if p == nil || k == nil || k.Kind == DisputeUnderpaid {
		return
	}
	if p.Resent && !k.aboutArrival() { // the earlier one matters more
		return
	}
	p.FollowUp, p.Resent = followUp, k.aboutArrival()
	m.idle(ColdPayout, p.No, &p.resident)
}
