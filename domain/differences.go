package domain

import (
	"cmp"
	"slices"
	"strings"
)

// Money that comes in under a payout's number is its return, a recovery, or the repayment of an
// overpayment. Each has its own command, so the payout remembers what was booked under its breaks,
// and the other commands do not book that money again.

// Difference is an entry that was booked under the ID of one of a payout's breaks.
type Difference struct {
	Break    string
	Minor    int64 // negative for money that went out beyond the payout's amount
	Owed     bool  `json:",omitempty"` // an overpayment
	Surplus  bool  `json:",omitempty"` // a credit that may be the payout's own money
	Reported bool  `json:",omitempty"` // a credit that no statement had shown
}

// excess is what the books have paid beyond the payout's amount, and have not got back.
func (p *Payout) excess() (minor int64) {
	for _, d := range Each(p.Differences) {
		if !d.Surplus {
			minor -= d.Minor
		}
	}
	return max(minor, 0)
}

// overpaid is what the payout's customer owes. Entries under other references name no payout, so
// they only count in the merchant's total.
func (m *Merchant) overpaid(p *Payout) (minor int64) {
	for _, d := range Each(p.Differences) {
		if d.Owed || d.Minor > 0 && !d.Surplus {
			minor -= d.Minor
		}
	}
	return max(min(minor, m.Overpaid), 0)
}

// surplusBreak is the ID under which the payout's own money may have been credited, or "".
func (p *Payout) surplusBreak() string {
	for _, d := range Each(p.Differences) {
		if d.Surplus {
			return d.Break
		}
	}
	return ""
}

// reportedCredits are the repayments that were booked before a statement showed them. Those of the
// payout's whole amount are among its transfers instead.
func (p *Payout) reportedCredits() (minor int64) {
	for _, d := range Each(p.Differences) {
		if d.Reported && d.Minor != p.Money.Minor {
			minor += d.Minor
		}
	}
	return minor
}

// unmatchedCredits is the money that was booked as paid back, and that no statement line stands for yet.
func (p *Payout) unmatchedCredits() int64 {
	minor := p.Recovered + p.reportedCredits()
	for _, t := range Each(p.Transfers) {
		minor -= t.Recovered
	}
	return minor
}

// credit is the money that a break shows coming in, in minor units of a currency, or zero.
func (b Break) credit(currency Currency) int64 {
	if b.Opened == nil || b.Opened.Outcome != LineReturned || b.Kind != BreakAmountDiffers && b.Kind != BreakStateDiffers {
		return 0
	}
	if money := cmp.Or(b.Opened.Theirs, b.Opened.Ours); money.Currency == currency {
		return money.Minor
	}
	return 0
}

// creditBreak is the first open break that shows an amount coming in for the payout's transfer, or "".
func (m *Merchant) creditBreak(p *Payout, minor int64) (first string) {
	for id, b := range m.Breaks {
		if b.Payout == p.No && b.Reference == "" && b.credit(p.Money.Currency) == minor && !b.Booked {
			first = min(cmp.Or(first, id), id)
		}
	}
	return first
}

// payoutUnder is the payout of an entry's reference, or "". A restore may lose the break of a repayment
// that was entered by hand, whose ID begins with the payout's number.
func (m *Merchant) payoutUnder(reference string) string {
	if b, open := m.Breaks[reference]; open || !isBreakID(reference) {
		return b.Payout
	}
	no, _, _ := strings.Cut(reference, "-B")
	return no
}

// noteDifference folds an entry under the ID of a break into the break's payout. minor is negative
// for a debit.
func (m *Merchant) noteDifference(id string, minor int64, category string) {
	b, open := m.Breaks[id]
	p := m.findPayout(m.payoutUnder(id))
	if p == nil || b.Reference != "" {
		return
	}
	d := Difference{Break: id, Minor: minor, Owed: category == AdjustOverpayment}
	switch {
	case !open && category == AdjustRepayment:
		d.Reported = true
	case minor < 0 && b.Opened != nil && b.Opened.Outcome == LinePaid:
	case minor > 0 && b.credit(p.Money.Currency) > 0:
		d.Surplus = p.State == Paid && minor > p.excess()
		d.Reported = p.State == Paid && b.Opened.Statement == ""
	default:
		return
	}
	p.Differences = Several(append(slices.Clip(Each(p.Differences)), d))
	m.touch(p)
}

// payoutOfEntry is the payout of an entry that is being reversed, or "".
func (m *Merchant) payoutOfEntry(booking, reference string) string {
	if b := m.findBooking(booking); b != nil && b.Break != nil {
		return b.Break.Payout
	}
	return m.payoutUnder(reference)
}

// forgetDifference folds the reversal of a booking.
func (m *Merchant) forgetDifference(booking, reference string, credit bool) {
	p := m.findPayout(m.payoutOfEntry(booking, reference))
	if p == nil {
		return
	}
	p.Differences = Several(slices.DeleteFunc(slices.Clone(Each(p.Differences)), func(d Difference) bool {
		return d.Break == reference && (d.Minor > 0) == credit
	}))
	m.touch(p)
}

// touch notes a change of a payout that may have been about to leave memory.
func (m *Merchant) touch(p *Payout) {
	if !p.IsOpen() {
		m.idle(ColdPayout, p.No, &p.resident)
	}
}

// matchRecovery makes the account statement's line of a break stand for the recovery that closed it.
func (p *Payout) matchRecovery(b Break) {
	minor := b.credit(p.Money.Currency)
	if minor == 0 || b.Opened.Entry == "" || minor > p.unmatchedCredits() {
		return
	}
	taken := map[string]bool{}
	for _, t := range Each(p.Transfers) {
		taken[t.Entry] = taken[t.Entry] || t.Recovered == minor
	}
	entry := nextEntry(dateOfEntry(b.Opened.Entry), taken)
	p.addTransfer(Transfer{Channel: matched, RailID: markOf(b.Opened.RailID), Entry: entry, Recovered: minor, Statements: b.Statements})
}

// checkNotBooked rejects money paid back that one of the payout's breaks has booked, or must book first.
func (m *Merchant) checkNotBooked(p *Payout, field string, money Money) error {
	if open := m.duplicateBreaks(p.No); len(open) > 0 && money == p.Money {
		return &Invalid{field, "may be the second payment of break " + open[0] + "; book that as an overpayment first"}
	}
	if m.creditBreak(p, money.Minor) != "" || p.ReturnDenied && money == p.Money { // a statement shows a further credit
		return nil
	}
	for _, d := range Each(p.Differences) {
		if d.Minor == money.Minor {
			return &Invalid{field, "is already booked under break " + d.Break + "; reverse that entry, or import the statement that shows a further credit"}
		}
	}
	return nil
}

// repayOverpayment books money paid back as the repayment of the payout's overpayment. An entry
// belongs to a payout through a break, so it opens one if no statement has.
func (c RecordRecovery) repayOverpayment(m *Merchant, p *Payout) ([]Event, error) {
	if owed := (Money{m.overpaid(p), p.Money.Currency}); c.Money.Minor > owed.Minor {
		return nil, &Invalid{"money", "exceeds the " + owed.String() + " that was overpaid; record that first, and then the rest"}
	}
	var events []Event
	id := m.creditBreak(p, c.Money.Minor)
	if id == "" {
		id = BreakID(p.No, p.Breaks+1)
		opened := BreakOpened{
			Payout: p.No, Break: id, Kind: BreakStateDiffers, Rail: p.Rail, Reference: p.Reference(), RailID: c.BankReference,
			Ours: p.Money, State: p.State, Theirs: c.Money, Outcome: LineReturned,
		}
		if err := p.checkFurtherRepayment(&opened); err != nil {
			return nil, err
		}
		if c.Money == p.Money && p.transfers().surplus(p, Paid) > 0 {
			events = append(events, ReturnNoted{Payout: p.No, Money: p.Money, Rail: p.Rail, RailID: c.BankReference, Evidence: "repayment " + id})
		}
		events = append(events, opened)
	}
	repaid := WalletAdjusted{Category: AdjustRepayment, Money: c.Money, Reference: id}
	return append(events, repaid, BreakClosed{Payout: p.No, Break: id, Resolution: ResolvedAdjusted, Note: c.Why}), nil
}

// checkFurtherRepayment lets only a new bank reference tell a repayment from an equal one that was
// also entered by hand.
func (p *Payout) checkFurtherRepayment(b *BreakOpened) error {
	for _, d := range Each(p.Differences) {
		if d.Minor == b.Theirs.Minor && (!d.Reported || b.RailID == "" || p.told(b)) {
			return &Invalid{"money", "is already booked under break " + d.Break + "; a further repayment needs its own bank reference, or a statement that shows it"}
		}
	}
	return nil
}
