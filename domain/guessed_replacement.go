package domain

import (
	"slices"
	"time"
)

// Releases below UnpaidLevel did not record which payout replaced which. This file is the one
// definition of what their requests may have replaced. A guess takes a customer off the list only if
// it is sure, and it never refuses a payout: it asks an approver, or opens a break.

// maxOrderGuesses limits Order.Guesses.
const maxOrderGuesses = 1000

// Guess says that an earlier release accepted a payout while another one of the order had not
// reached the customer, or that a request did not declare itself additional (see guessUndeclared).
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

// SureReplaced returns the payout that a request of an earlier release has surely replaced, or "".
// ended are the order's payouts that had ended unpaid by then, without those that were surely replaced.
// Exactly one of them must have the request's amount. The match ends if the request is Withdrawn.
func SureReplaced(ended []UnpaidPayout, amount int64) (payout string) {
	for _, u := range ended {
		if u.Amount != amount {
			continue
		}
		if payout != "" {
			return ""
		}
		payout = u.Payout
	}
	return payout
}

// Withdrawn reports whether a payout with this state and Payout.UnpaidAt was ended by a person, so
// that it neither pays its customer nor keeps them on the list.
func Withdrawn(state PayoutState, unpaidAt time.Time) bool {
	return (state == Cancelled || state == Rejected) && unpaidAt.IsZero()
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
func (m *Merchant) guessReplaced(o *Order, e *PayoutRequested, at time.Time) {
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
	ended := slices.DeleteFunc(slices.Clone(o.Unpaid), func(u UnpaidPayout) bool { return o.surelyReplaced(u.Payout) })
	replaced := SureReplaced(ended, e.Money.Minor)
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

func (o *Order) surelyReplaced(payout string) bool {
	return o != nil && slices.ContainsFunc(o.Guesses, func(g Guess) bool { return g.Sure && g.Earlier == payout })
}

// IsUnpaid is Payout.IsUnpaid, except for a payout that an earlier release has surely replaced. The
// payout's order must be in memory.
func (m *Merchant) IsUnpaid(p *Payout, now time.Time) bool {
	return p.IsUnpaid(now) && !m.findOrder(p.Order).surelyReplaced(p.No)
}

// joins reports whether the guess makes another payout, or its chain, a possible payment of what own is for.
func (g Guess) joins(own *Chain, other *OrderPayout) bool {
	is := func(no string) bool { return no == other.Payout || other.Chain.has(no) }
	return own.has(g.Earlier) && is(g.Later) || g.Unpaid && own.has(g.Later) && is(g.Earlier)
}

// guessedRivals returns the payouts that may pay the customer what a chain is for: those that are
// paid or open, or else the last that may have replaced it. deciding is the chain's payout that takes
// a step, or "" for a new replacement.
func (o *Order) guessedRivals(own *Chain, deciding string) (rivals []string) {
	applies := func(g Guess) bool { return !g.Overlap || g.Earlier != deciding }
	for i := range o.Payouts {
		other := &o.Payouts[i]
		joined := slices.ContainsFunc(o.Guesses, func(g Guess) bool { return applies(g) && g.joins(own, other) })
		if joined && !other.Returned && !own.has(other.Payout) {
			rivals = append(rivals, other.Payout)
		}
	}
	for _, g := range slices.Backward(o.Guesses) {
		harmless := !g.Unpaid && slices.Contains(o.Withdrawn, g.Later)
		if rivals == nil && applies(g) && own.has(g.Earlier) && !own.has(g.Later) && !harmless {
			return []string{g.Later}
		}
	}
	return rivals
}

// hasGuessedRival reports whether a payout needs an approval that names another one, for want of a record.
// deciding is as for guessedRivals.
func (m *Merchant) hasGuessedRival(p *Payout, deciding string) bool {
	o := m.findOrder(p.Order)
	return o != nil && o.Guesses != nil && o.guessedRivals(p.chain(), deciding) != nil
}

// guessedRisks are the failures of a replacement, or of a payout that has waited since an earlier release.
func (r *request) guessedRisks() (risks []Failure) {
	if r.order == nil {
		return nil
	}
	var rivals []string
	if r.order.Guesses != nil {
		own, deciding := r.chain, ""
		if r.payout != nil {
			own, deciding = r.payout.chain(), r.payout.No
		}
		rivals = r.order.guessedRivals(own, deciding)
	}
	for _, no := range r.appendRivalsOfParts(rivals) {
		risks = append(risks, Failure{Rule: RuleReplacementAtRisk, Name: "unrecorded", Earlier: no})
	}
	return risks
}

// settleGuesses appends the PAID_TWICE breaks that a command's outcomes open or close between payouts
// that only a guess connects.
func (m *Merchant) settleGuesses(events []Event, at time.Time) []Event {
	var settled [][2]string
	for _, e := range events { // not those that are appended
		if outcomeState(e) == "" {
			continue
		}
		p := m.findPayout(e.spec().payout)
		if p == nil {
			continue
		}
		for _, other := range m.guessedPartners(p, outcomeState(e)) {
			pair := [2]string{min(p.No, other), max(p.No, other)}
			if slices.Contains(settled, pair) {
				continue
			}
			settled = append(settled, pair)
			members := []chainMember{m.memberAfter(other, events, at), m.memberAfter(p.No, events, at)}
			events = append(events, m.secondPayments(members)...)
		}
	}
	return events
}

// guessedPartners returns the payouts outside p's chain whose break with p may open or close.
func (m *Merchant) guessedPartners(p *Payout, outcome PayoutState) (partners []string) {
	o := m.findOrder(p.Order)
	if o == nil || o.Guesses == nil {
		return nil
	}
	own := p.chain()
	for i := range o.Payouts {
		other := &o.Payouts[i]
		if own.has(other.Payout) || other.Returned {
			continue
		}
		// The approver of a replacement has seen the other payouts, but not one that proves paid later.
		unseen := func(g Guess) bool {
			guessed := g.Earlier == p.No && g.Later == other.Payout || g.Earlier == other.Payout && g.Later == p.No
			return g.Unpaid && guessed || !p.IsOpen() && !g.Overlap && g.joins(own, other)
		}
		if m.breakBetween(p.No, other.Payout) != "" || outcome == Paid && slices.ContainsFunc(o.Guesses, unseen) {
			partners = append(partners, other.Payout)
		}
	}
	for _, g := range o.Guesses { // one statement may prove both paid
		if outcome == Paid && g.Unpaid && g.Earlier == p.No && !own.has(g.Later) {
			partners = append(partners, g.Later)
		}
	}
	return partners
}

// memberAfter is membersAfter for one payout.
func (m *Merchant) memberAfter(no string, events []Event, at time.Time) chainMember {
	return m.membersAfter(&Chain{Payouts: []string{no}}, events, at)[0]
}
