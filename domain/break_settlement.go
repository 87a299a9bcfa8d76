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
// lack, or its payout must be resolved first. That payout must be in memory.
func (m *Merchant) Settlement(id string) (Money, []string) {
	b := m.Breaks[id]
	difference := b.Moved
	if b.Kind == BreakAmountDiffers && b.Moved != 0 && b.Reference == "" {
		switch p := m.Payouts[b.Payout]; {
		case p == nil || p.State != Paid && p.State != Returned:
			return Money{}, nil
		case b.Moved < 0:
			difference += p.Money.Minor
		case p.State == Returned:
			difference -= p.Money.Minor
		}
	}
	money := Money{max(difference, -difference), m.Profile.Currency}
	switch {
	case difference == 0:
		return Money{}, nil
	case difference > 0 && b.Moved > 0 && difference <= m.Overpaid:
		return money, []string{AdjustRepayment, AdjustSurplus}
	case difference > 0:
		return money, []string{AdjustSurplus}
	case b.Moved > 0: // a return less charges
		return money, []string{AdjustFee, AdjustLoss}
	}
	return money, []string{AdjustOverpayment, AdjustLoss, AdjustFee}
}

// withdrawSettlement ends the offer of a break under whose ID money was booked.
func (m *Merchant) withdrawSettlement(reference string) {
	if b, open := m.Breaks[reference]; open {
		b.Moved = 0
		m.Breaks[reference] = b
	}
}
