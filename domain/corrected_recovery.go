package domain

import (
	"cmp"
	"slices"
)

// A statement's credit is compared with the recoveries when it is imported. Correcting a recovery
// repeats that comparison, so that the order of the two steps does not matter.

// rematchCredits returns the breaks that open or close when a payout's recoveries are lowered by an amount.
func (m *Merchant) rematchCredits(p *Payout, lowered int64) (events []Event) {
	unmatched := p.unmatchedCredits() - lowered
	lines := slices.DeleteFunc(p.transfers(), func(t Transfer) bool { return t.Recovered == 0 })
	if i := slices.IndexFunc(lines, func(t Transfer) bool { return t.Recovered == lowered }); i >= 0 {
		lines = lines[i : i+1]
	}
	for _, line := range slices.Backward(lines) {
		if unmatched < 0 {
			events = append(events, p.unexplainedCredit(line, BreakID(p.No, p.Breaks+len(events)+1)))
			unmatched += line.Recovered
		}
	}
	if id := m.creditBreak(p, unmatched); unmatched > 0 && id != "" {
		events = append(events, BreakClosed{Payout: p.No, Break: id, Resolution: ResolvedMatchedLater})
	}
	return events
}

// unexplainedCredit is the break for a line that stood for a recovery.
func (p *Payout) unexplainedCredit(line Transfer, id string) BreakOpened {
	b := BreakOpened{
		Payout: p.No, Break: id, Kind: BreakAmountDiffers, Statement: cmp.Or(Each(line.Statements)...), Rail: p.Rail, Reference: p.Reference(),
		Ours: p.Money, State: p.State, Theirs: Money{line.Recovered, p.Money.Currency}, Outcome: LineReturned, Entry: line.Entry,
	}
	if b.Theirs == p.Money {
		b.Kind = BreakStateDiffers
	}
	return b
}

// unmatchCredit folds such a break into its payout, and returns the statements that show its line.
// It returns nil for any other break.
func (p *Payout) unmatchCredit(e *BreakOpened) (statements *[]string) {
	known := p.transfers()
	i := slices.IndexFunc(known, func(t Transfer) bool {
		return t.Recovered > 0 && t.Recovered == e.Theirs.Minor && t.Entry == e.Entry
	})
	if i < 0 || e.Outcome != LineReturned || e.Line != 0 || p.unmatchedCredits() >= 0 {
		return nil
	}
	statements = known[i].Statements
	p.Transfers = Several(slices.Delete(known, i, i+1))
	return statements
}
