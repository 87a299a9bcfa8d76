package domain

import (
	"cmp"
	"slices"
	"time"
)

// A break (差異) is a difference between our book and what a rail says, in a
// statement or by itself. It stays open until somebody, or a later statement,
// explains it.

// Kinds of breaks.
const (
	BreakMissingHere   = "MISSING_HERE"   // a line names no payout of ours on that rail
	BreakAmountDiffers = "AMOUNT_DIFFERS" // its amount is another
	BreakCurrency      = "CURRENCY"       // its currency is another
	BreakStateDiffers  = "STATE_DIFFERS"  // it tells another outcome than we have
	BreakMissingThere  = "MISSING_THERE"  // we say paid in the period, and there is no line
	BreakDuplicateLine = "DUPLICATE_LINE" // a second payment under the same reference
	// We took the payout for failed, and its money went out: it is booked as paid. One
	// that was cancelled or had expired is booked in the same way, as STATE_DIFFERS.
	BreakPaidAfterFailed = "PAID_AFTER_FAILED"
	// The provider's record has another payer, account, name or note than the order.
	BreakRecordDiffers = "RECORD_DIFFERS"
	// The payout failed, and the money that the provider had locked for it did not come back.
	BreakNotReturned = "NOT_RETURNED"
	// A payout was paid, and so was its replacement or its original, or that is still at its provider.
	BreakPaidTwice = "PAID_TWICE"
	// A person decided that the payout will not be paid, and it was paid all the same.
	BreakPaidAfterClosed = "PAID_AFTER_CLOSED"
)

// BreakKinds lists them.
var BreakKinds = []string{
	BreakMissingHere, BreakAmountDiffers, BreakCurrency, BreakStateDiffers, BreakMissingThere, BreakDuplicateLine,
	BreakPaidAfterFailed, BreakRecordDiffers, BreakNotReturned, BreakPaidTwice, BreakPaidAfterClosed,
}

// BreakOpened records a discrepancy between the ledger and a rail. A side that has no
// record is omitted.
type BreakOpened struct {
	Payout    string      `json:"payout_no,omitempty"`
	Break     string      `json:"break"`
	Kind      string      `json:"kind"`
	Statement string      `json:"statement"` // empty if the rail reported it outside a statement
	Rail      string      `json:"rail"`
	Line      int         `json:"line,omitempty"` // line number within the statement part, from 1
	Reference string      `json:"reference"`
	RailID    string      `json:"rail_id,omitempty"`
	Ours      Money       `json:"ours,omitzero"`
	State     PayoutState `json:"state,omitempty"` // payout state in the ledger
	Theirs    Money       `json:"theirs,omitzero"`
	Outcome   string      `json:"outcome,omitempty"` // outcome reported by the rail
	SettledAt time.Time   `json:"settled_at,omitzero"`
	Fields    string      `json:"fields,omitempty"`          // comma-separated names of the fields that differ in the provider's record
	Entry     string      `json:"entry,omitempty"`           // in an account statement: the line's date and position among the payout's debits or credits, such as 2026-03-02/1
	Other     string      `json:"other_payout_no,omitempty"` // for PAID_TWICE, the other payout
	Reopens   string      `json:"reopens,omitempty"`         // the break that this one continues, after the entry that settled it was reversed
}

// Break is one that is open.
type Break struct {
	Kind, Payout string
	Said         string `json:",omitempty"` // the line, where it names no payout of ours
	Reference    string `json:",omitempty"` // of the transfer, where that is not the payout's current one
	Other        string `json:",omitempty"` // as in BreakOpened
	// Moved is what the rail reported, in minor units, negative for money out. It is zero if the
	// break offers no settlement.
	Moved int64 `json:",omitempty"`

	Statements *[]string `json:",omitempty"` // that show it; nil if withdrawing them would not close it
	Line       string    `json:",omitempty"` // the reference of their line, and what it says

	Opened *BreakOpened `json:",omitempty"` // nil unless the break shows money that moved
	Booked bool         `json:",omitempty"` // an entry has its ID as reference
}

// BreakID is a pure function of the statement, or the payout that a rail reported,
// and which break of it this is.
func BreakID(of string, n int) string { return of + "-B" + itoa(n) }

// said is what a line or a report said that opened the break. It is known by that,
// and not by the statement that it stands in.
func (e *BreakOpened) said() string {
	id := e.RailID
	if e.Kind == BreakDuplicateLine {
		id = cmp.Or(id, e.Entry)
	}
	text := e.Kind + " " + e.Outcome + " " + id
	if e.Theirs.Minor > 0 {
		text += " " + e.Theirs.String()
	}
	return text
}

// maxSaid bounds what is kept of what was said of one payout.
const maxSaid = 100

// hear keeps what a rail said of a payout, by which it is known when it is said again.
func (m *Merchant) hear(p *Payout, outcome, said string) {
	if outcome != "" && len(Each(p.Said)) < maxSaid {
		p.Said = Several(append(Each(p.Said), said))
	}
	if !p.IsOpen() {
		m.idle(ColdPayout, p.No, &p.resident)
	}
}

func (e BreakOpened) spec() eventSpec { return eventSpec{"BreakOpened", 1, e.Payout, none} }

func (e BreakOpened) apply(m *Merchant, meta Meta) {
	if !m.Registered { // the recovery stream keeps no state
		return
	}
	if m.Breaks == nil {
		m.Breaks = map[string]Break{}
	}
	if e.Reopens != "" {
		e.applyReopened(m)
		return
	}
	b := Break{Kind: e.Kind, Payout: e.Payout, Other: e.Other}
	if e.Outcome == LinePaid || e.Outcome == LineReturned || e.Kind == BreakNotReturned {
		e.SettledAt = e.SettledAt.UTC() // as a snapshot restores it
		b.Opened = &e
	}
	if e.Payout == "" {
		b.Said = e.Reference + " " + e.said()
	}
	p := m.findPayout(e.Payout)
	if p != nil && p.Claim != nil && e.Reference != p.Reference() {
		b.Reference = e.Reference
	}
	if p != nil && e.Kind == BreakDuplicateLine {
		known := p.transfers()
		if i := slices.IndexFunc(known, func(t Transfer) bool { return t.Break == e.Break }); i >= 0 { // its return was withdrawn
			b.Moved, b.Statements = -p.Money.Minor, known[i].Statements
			m.Breaks[e.Break] = b
			return
		}
	}
	b.Moved, b.Statements = e.moved(p, m.Profile.Currency, meta.Actor), e.sources(p)
	if p != nil {
		b.Statements = cmp.Or(p.unmatchCredit(&e), b.Statements)
	}
	if b.Statements != nil {
		b.Line = e.Reference + " " + e.said()
	}
	m.Breaks[e.Break] = b
	if p == nil {
		return
	}
	p.Breaks++
	m.hear(p, e.Outcome, e.said())
	switch e.Kind {
	case BreakAmountDiffers, BreakCurrency, BreakRecordDiffers:
		p.Mismatched = true
		p.Listed = p.Listed || e.Statement != "" && e.Outcome == LinePaid && b.Reference == ""
	case BreakStateDiffers:
		mayHavePaid := e.Outcome == string(ProviderPending) || e.Outcome == LinePaid
		if mayHavePaid && (p.State == Failed || p.State == Returned) {
			m.noteDelivery(p, DeliveryUnconfirmed)
		}
	case BreakNotReturned:
		m.stopAwaiting(p)
	case BreakDuplicateLine:
		if e.Theirs == (Money{}) || e.Theirs == p.Money {
			t := e.duplicate(meta.Actor)
			t.Statements, t.Said = b.Statements, e.said()
			p.addTransfer(t)
		}
	}
}

// duplicate is the further payment that a DUPLICATE_LINE break reports.
func (e *BreakOpened) duplicate(by Actor) Transfer {
	return Transfer{Channel: e.channel(by), RailID: e.RailID, Break: e.Break}.withEntry(e.Entry)
}

// channel is how the break's other side was learned.
func (e *BreakOpened) channel(by Actor) string {
	switch {
	case e.Statement != "":
		return byStatement
	case by.Role == RolePlatform:
		return byHand
	}
	return byReport
}
