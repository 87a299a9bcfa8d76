package domain

import (
	"slices"
	"time"
)

// A request that neither replaces an unpaid payout nor names it in AdditionalTo may still have been
// meant to pay it. The request goes on and the payout stays unpaid, but replacing that payout then
// needs an approval that names the request. The same holds for a payout that a person has withdrawn,
// and for one that is still open and may yet end unpaid.

// maxOrderWithdrawn limits Order.Withdrawn.
const maxOrderWithdrawn = 10

// guessUndeclared folds a request that replaces nothing. o may be nil.
func (m *Merchant) guessUndeclared(o *Order, e *PayoutRequested, at time.Time) {
	if o == nil || e.Entry == EntryBackfill {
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

// appendRivalsOfParts appends the payouts that a replacement's purchase has under its other numbers.
// Guesses are kept by number, and the numbers may have been linked only later, so any of those payouts
// may have been meant to pay the replaced one. A later step adds only the numbers that are new to it.
func (r *request) appendRivalsOfParts(rivals []string) []string {
	if r.chain == nil || r.payout != nil && r.chain.Payouts[0] == r.payout.No {
		return rivals
	}
	for _, no := range r.terms.Order.parts() {
		part := r.m.findOrder(no)
		decided := r.payout != nil && slices.Contains(r.payout.Basis.Order.parts(), no)
		if part == nil || decided {
			continue
		}
		for _, other := range part.Payouts {
			if !other.Returned && !slices.Contains(rivals, other.Payout) {
				rivals = append(rivals, other.Payout)
			}
		}
	}
	return rivals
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
