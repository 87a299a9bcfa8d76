package domain

import (
	"cmp"
	"slices"
	"strings"
)

// GaveBack tells whether a payout in this state has ended without payment, so that
// what it held was given back.
func (s PayoutState) GaveBack() bool {
	switch s {
	case Failed, Cancelled, Expired, Rejected:
		return true
	}
	return false
}

// isAhead tells whether an open payout has yet to be handed to a rail.
func (p *Payout) isAhead() bool { return p.State.isAhead() }

func (s PayoutState) isAhead() bool { return s.isOpen() && !s.atRail() }

// toldFailed tells whether a break says already that the payout was taken for failed.
func (p *Payout) toldFailed() bool {
	return slices.ContainsFunc(Each(p.Said), func(said string) bool { return strings.HasPrefix(said, BreakPaidAfterFailed) })
}

// shownAsOther tells whether a statement has the payout's money with another amount or in
// another currency than ours: it ended the payout, or shows it coming back. A report of
// the rail's own is no such line: it has the number that the rail gave itself.
func (p *Payout) shownAsOther() bool {
	return slices.ContainsFunc(Each(p.Said), func(said string) bool {
		words := strings.Split(said, " ") // kind, outcome, the rail's number, currency, amount
		if kind := words[0]; kind != BreakAmountDiffers && kind != BreakCurrency || len(words) < 5 {
			return false
		}
		railID := strings.Join(words[2:len(words)-2], " ")
		return words[1] == LineReturned || words[1] == LinePaid && p.RailID == "" && markOf(railID) == p.Mark
	})
}

// told tells whether a break says already what b does. A rail that reports a numbered
// payment by itself names no money where it is the payout's, and its statement does.
func (p *Payout) told(b *BreakOpened) bool {
	said := Each(p.Said)
	if slices.Contains(said, b.said()) {
		return true
	}
	same := *b
	switch {
	case b.RailID == "":
		return false
	case b.Theirs == Money{}:
		same.Theirs = p.Money
	case b.Theirs == p.Money:
		same.Theirs = Money{}
	}
	return slices.Contains(said, same.said())
}

// wentOut books that a payout's money went out, whatever was believed of it before.
// rail says so, where the payout was handed to none. Its order and customer must be in
// memory (NeedsMore).
func (m *Merchant) wentOut(p *Payout, rail, railID, evidence string) (PayoutPaid, error) {
	paid := PayoutPaid{Payout: p.No, Money: p.Money, Rail: cmp.Or(p.Rail, rail), RailID: railID, Evidence: evidence, Reference: p.laterReference()}
	paid.PaidElsewhere = m.elsewhereToReview(p)
	if !p.atRail() {
		paid.After = p.State
	}
	return paid, m.recalledBoth(p)
}

// neverSent tells whether the payout was never handed to a rail, as far as we know.
func (e *PayoutPaid) neverSent() bool { return e.After != "" && e.After != Failed }

// unexpected is the kind of the break that a payment opens which we did not expect.
func (e *PayoutPaid) unexpected() string {
	if e.neverSent() {
		return BreakStateDiffers
	}
	return BreakPaidAfterFailed
}

// reported is the break that a report about a payout opens; none if the same report
// has opened one, or if there are as many as can be open. b has what the report says.
func (m *Merchant) reported(p *Payout, b BreakOpened) []Event {
	b.Payout, b.Reference, b.Break = p.No, p.Reference(), BreakID(p.No, p.Breaks+1)
	b.Rail, b.Ours, b.State = cmp.Or(p.Rail, b.Rail), p.Money, p.State
	if p.told(&b) || len(m.Breaks) >= MaxOpenBreaks {
		return nil
	}
	return []Event{b}
}

// differenceOf is the kind of a break about an amount that is not the payout's.
func differenceOf(theirs Money, p *Payout) string {
	if theirs.Currency != p.Money.Currency {
		return BreakCurrency
	}
	return BreakAmountDiffers
}

// secondPayment tells whether a report is of another payment than the known one:
// the rail has paid twice under one reference.
func (p *Payout) secondPayment(railID, evidence string) bool {
	known := p.RailID
	if evidence != "" {
		railID, known = markOf(railID), p.Mark
	}
	return railID != "" && known != "" && railID != known
}
