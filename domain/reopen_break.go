package domain

import (
	"cmp"
	"slices"
)

// reopenBreak returns the events that open a break again whose settlement is being reversed. The break
// gets a new ID, because its old one is used as a reference.
func (m *Merchant) reopenBreak(settled *Break) (events []Event) {
	if settled == nil {
		return nil
	}
	e := *settled.Opened
	if open, isOpen := m.Breaks[e.Break]; isOpen {
		settled = &open
		events = append(events, BreakClosed{Payout: e.Payout, Break: e.Break, Resolution: ResolvedAdjusted})
	}
	e.Reopens, e.Break = e.Break, BreakID(e.Break, 1)
	if len(e.Break) > MaxReferenceBytes { // no command could name it
		e.Break = BreakID(markOf(e.Reopens), 1)
	}
	statement := m.standingSource(settled)
	e.Statement = cmp.Or(statement, e.Statement)
	events = append(events, e)
	if statement == "" && settled.Statements != nil { // so that the right file can open it
		events = append(events, BreakClosed{Payout: e.Payout, Break: e.Break, Resolution: ResolvedWithdrawn, Note: evidenceOf(e.Statement)})
		return events
	}
	p := m.findPayout(e.Payout)
	if !m.duplicateCameBack(p, settled) {
		return events
	}
	events = append(events, BreakClosed{Payout: p.No, Break: e.Break, Resolution: ResolvedMatchedLater})
	if credit := m.creditBreak(p, p.Money.Minor); credit != "" {
		events = append(events, BreakClosed{Payout: p.No, Break: credit, Resolution: ResolvedMatchedLater})
	}
	return events
}

// duplicateCameBack reports whether a settled break is about a second payment that the bank or the
// provider has returned since, so that the books are right without its entry. p may be nil.
func (m *Merchant) duplicateCameBack(p *Payout, settled *Break) bool {
	if p == nil || settled.Kind != BreakDuplicateLine || settled.Reference != "" {
		return false
	}
	if money := cmp.Or(settled.Opened.Theirs, p.Money); money != p.Money {
		return false
	}
	var booked int64 // beyond the payout's amount
	for _, id := range m.duplicateBreaks(p.No) {
		booked -= m.Breaks[id].Moved
	}
	for _, d := range Each(p.Differences) {
		if d.Break != settled.Opened.Break && !d.Surplus {
			booked -= d.Minor
		}
	}
	proven := slices.DeleteFunc(p.transfers(), func(t Transfer) bool { return t.Return && t.Channel == byHand })
	return proven.returns() > 0 && int64(proven.surplus(p, p.State))*p.Money.Minor <= booked
}

// standingSource is a statement that shows a settled break and is not withdrawn, or "". Only a second
// payment learns of the statements that came after its settlement.
func (m *Merchant) standingSource(b *Break) string {
	for _, id := range Each(b.Statements) {
		if m.findStatement(id).stands() {
			return id
		}
	}
	if p := m.findPayout(b.Payout); p != nil {
		for _, t := range Each(p.Transfers) {
			if t.Break == b.Opened.Break && t.Statements != nil {
				return (*t.Statements)[0]
			}
		}
	}
	return ""
}

// reopenNeeds names the statements that reopenBreak reads.
func (m *Merchant) reopenNeeds(b *Booking) (keys []ColdKey) {
	if b == nil || b.Break == nil {
		return nil
	}
	for _, id := range slices.Concat(Each(b.Break.Statements), Each(m.Breaks[b.Break.Opened.Break].Statements)) {
		keys = append(keys, ColdKey{ColdStatement, id})
	}
	return keys
}

// applyReopened restores the break as it was before its settlement. Its payout has already heard its line.
func (e BreakOpened) applyReopened(m *Merchant) {
	var b Break
	for _, what := range []string{bookedDebit, bookedCredit} {
		if booking := m.findBooking(bookingID(what, e.Reopens)); booking.reversed() && booking.Break != nil {
			b = *booking.Break
		}
	}
	b.Kind, b.Payout, b.Opened, b.Booked = e.Kind, e.Payout, &e, false
	if b.Statements != nil {
		b.Statements = &[]string{e.Statement}
	}
	m.Explained = Each(Several(slices.DeleteFunc(slices.Clone(m.Explained), func(said string) bool { return said == b.Said })))
	if p := m.findPayout(e.Payout); p != nil {
		known := p.transfers()
		for i := range known {
			if t := &known[i]; t.Break == e.Reopens {
				t.Break, t.Settled = e.Break, false
				if t.Statements != nil {
					b.Statements = t.Statements
				}
			}
		}
		p.Transfers = Several(known)
		m.touch(p)
	}
	m.Breaks[e.Break] = b
}
