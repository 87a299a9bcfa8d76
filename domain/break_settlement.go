package domain

import (
	"cmp"
	"slices"
	"strings"
)

// isBreakID reports whether a reference has the form that BreakID gives.
func isBreakID(reference string) bool {
	rest := strings.TrimRight(reference, "0123456789")
	return rest != reference && strings.HasSuffix(rest, "-B")
}

// moved is Break.Moved for a break that is being opened. p is its payout, or nil.
func (e *BreakOpened) moved(p *Payout, currency Currency, by Actor) int64 {
	money := cmp.Or(e.Theirs, e.Ours)
	signed := map[string]int64{LinePaid: -money.Minor, LineReturned: money.Minor}[e.Outcome]
	switch {
	case money.Currency != currency || p != nil && e.repeats(p, by):
		return 0
	case e.Kind == BreakNotReturned:
		return -money.Minor
	case e.Kind == BreakMissingHere, e.Kind == BreakAmountDiffers, e.Kind == BreakDuplicateLine,
		e.Kind == BreakStateDiffers && e.Outcome == LineReturned && (e.State == Paid || e.State == Returned):
		return signed
	}
	return 0
}

// repeats reports whether an earlier break is about the same money. The provider and the bank
// number a transfer differently, so each can open one.
func (e *BreakOpened) repeats(p *Payout, by Actor) bool {
	sameAmount := cmp.Or(e.Theirs, p.Money) == p.Money
	if e.Kind == BreakDuplicateLine && sameAmount {
		known := p.transfers()
		return append(slices.Clip(known), e.duplicate(by)).payments(p) == known.payments(p)
	}
	return slices.ContainsFunc(Each(p.Said), func(said string) bool {
		kind, rest, _ := strings.Cut(said, " ")
		return strings.HasPrefix(rest, e.Outcome+" ") &&
			(sameAmount && kind == e.Kind || !sameAmount && strings.HasSuffix(rest, " "+e.Theirs.String()))
	})
}

// Settlement returns the amount of the adjustment that settles an open break, and the categories
// that it can have, the usual one first. There are none if the break shows no money that the books
// lack, or if that money must be recorded on its payout: as an outcome, or as paid back. That payout
// must be in memory.
func (m *Merchant) Settlement(id string) (Money, []string) {
	b := m.Breaks[id]
	difference, owed := b.Moved, m.Overpaid
	if b.Moved != 0 && b.Payout != "" && b.Reference == "" {
		p := m.findPayout(b.Payout)
		if p == nil {
			return Money{}, nil
		}
		difference, owed = p.unbooked(b), m.overpaid(p)
	}
	money := Money{max(difference, -difference), m.Profile.Currency}
	switch {
	case difference == 0:
		return Money{}, nil
	case difference > 0 && b.Moved > 0 && difference <= owed:
		return money, []string{AdjustRepayment, AdjustSurplus}
	case difference > 0:
		return money, []string{AdjustSurplus}
	case b.Moved > 0: // a return less charges
		return money, []string{AdjustFee, AdjustLoss}
	}
	return money, []string{AdjustOverpayment, AdjustLoss, AdjustFee}
}

// unbooked is the part of a break's money that only an adjustment can book.
func (p *Payout) unbooked(b Break) int64 {
	otherAmount := b.Kind == BreakAmountDiffers
	switch {
	case b.Moved < 0 && !otherAmount:
		return b.Moved
	case p.State != Paid && p.State != Returned:
		return 0
	case b.Moved < 0:
		return b.Moved + p.Money.Minor
	case p.State == Returned && otherAmount && !p.hasReturnLine(b):
		return b.Moved - p.Money.Minor
	case b.Moved <= p.unmatchedCredits():
		return 0
	case b.Moved <= p.excess(), p.Recovered == p.Money.Minor, p.State == Returned && otherAmount:
		return b.Moved
	}
	return 0
}

// hasReturnLine reports whether the account statement that opened a break has another line for the payout's return.
func (p *Payout) hasReturnLine(b Break) bool {
	fromAccount := b.Opened != nil && b.Opened.Entry != ""
	return fromAccount && slices.ContainsFunc(Each(p.Transfers), func(t Transfer) bool { return t.Booked && t.Channel == byAccount })
}

// withdrawSettlement ends the offer of a break under whose ID money was booked. It returns the break
// as it was, or nil if none is open that shows money.
func (m *Merchant) withdrawSettlement(reference string) *Break {
	was := m.Breaks[reference]
	if was.Opened == nil {
		return nil
	}
	b := was
	b.Moved, b.Booked = 0, true
	m.Breaks[reference] = b
	return &was
}
