package domain

import (
	"cmp"
	"slices"
)

// ConfirmRecovered marks a payout that was booked from a rail's record after the log had lost it.
// How it was confirmed is unknown.
const ConfirmRecovered = "recovered"

const (
	entryRecovery = "recovery"
	reasonUnknown = "unknown"
)

// BookLostPayout books a payment that a rail made and that the log lost in a restore. No rule
// applies, since the money has gone: the wallet owes what it lacks. The payout counts for the
// account that the command is issued as, and for the order and customer if they are known. A payout
// whose request survived and that was not yet submitted becomes paid. One that was booked without
// its order gets it from a later command.
type BookLostPayout struct {
	Payout   string      `json:"payout_no"` // the reference that the rail paid under
	Money    Money       `json:"money"`
	Rail     string      `json:"rail"`
	RailID   string      `json:"rail_id,omitempty"`
	Evidence string      `json:"evidence"`         // what proves the payment, such as a statement
	Reason   string      `json:"reason,omitempty"` // defaults to "unknown"
	OrderNo  string      `json:"order_no,omitempty"`
	Order    *OrderFacts `json:"order,omitempty"`
	Customer *Subject    `json:"customer,omitempty"`
	Transfer int         `json:"transfer,omitempty"` // same as in RecordPaid

	// Replaces is the payout that the lost request replaced. If that is unknown, the payout replaces an
	// unpaid one that it repeats.
	Replaces     string    `json:"replaces,omitempty"`
	AdditionalTo *[]string `json:"additional_to,omitempty"` // the payouts that the lost request came on top of
}

// WasLost reports whether the payout was booked after a restore had lost its request. It then has its
// order's account, whichever was paid.
func (p *Payout) WasLost() bool {
	return p.Statement == entryRecovery || slices.Contains(Each(p.EarlierStatements), entryRecovery)
}

// AssignLostPayout reserves the number of a lost payout for one merchant, so that the payment is
// charged to one wallet only. The ledger issues it before BookLostPayout.
type AssignLostPayout struct {
	Number   string `json:"number"` // the payout number
	Merchant string `json:"merchant"`
	Money    Money  `json:"money"`
	Rail     string `json:"rail"`
	RailID   string `json:"rail_id,omitempty"`
}

// LostPayoutAssigned records which merchant a lost payout is booked for. It is stored in the
// recovery stream.
type LostPayoutAssigned AssignLostPayout

func (c BookLostPayout) spec() spec {
	return spec{name: "BookLostPayout", kind: ordinary, payout: c.Payout}
}

func (c BookLostPayout) needs() []ColdKey {
	t := c.terms()
	keys := t.needs()
	if c.Payout != "" {
		keys = append(keys, ColdKey{ColdPayout, c.Payout})
	}
	return keys
}

func (c BookLostPayout) needsMore(m *Merchant) []ColdKey {
	t := c.terms()
	return m.appendPayoutsOn(m.appendPromiseOf(nil, c.Payout), t.orderNo())
}

func (c BookLostPayout) person() Subject {
	t := c.terms()
	return t.customerOrZero()
}

func (c BookLostPayout) withLookup(s Subject) Command {
	c.Customer = nil
	if s.Pseudonym != "" {
		c.Customer = &s
	}
	return c
}

// terms has a valid entry point for PayoutTerms.check; no request can use the one that is stored.
func (c BookLostPayout) terms() PayoutTerms {
	return PayoutTerms{
		Money: c.Money, Reason: cmp.Or(c.Reason, reasonUnknown), Entry: Entries[0], OrderNo: c.OrderNo, Order: c.Order, Customer: c.Customer,
	}
}

func (c BookLostPayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	terms := c.terms()
	if err := cmp.Or(checkLost(c.Payout, c.Rail, c.RailID), checkTransfer(c.Transfer), terms.check(m, false), checkText("evidence", c.Evidence, MaxWhyChars)); err != nil {
		return nil, err
	}
	if c.Evidence == "" {
		return nil, &Invalid{"evidence", "is required: describe what proves the payment"}
	}
	if failures := m.only(meta, RolePlatform, RoleOwner, RoleAgent); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if m.spender(meta.Actor) == nil {
		return refuse(c, "", Failure{Rule: RuleAgentMissing, Name: meta.Actor.ID}), nil
	}
	if p := m.findPayout(c.Payout); p != nil {
		return c.payKnown(m, p, &meta)
	}
	terms.Entry = entryRecovery
	policy := &m.Adopted.Policy
	reference := TransferReference(c.Payout, c.Transfer)
	paid := PayoutPaid{Payout: c.Payout, Money: c.Money, Rail: c.Rail, RailID: c.RailID, Evidence: c.Evidence, After: Requested}
	if c.Transfer > 1 {
		paid.Reference = reference
	}
	events := []Event{
		PayoutRequested{
			Payout: c.Payout, PayoutTerms: terms, Labels: Labels{policy.Label, policy.ReasonLabels[c.Reason]},
			Day: meta.Day(meta.EffectiveAt), Month: meta.Month(meta.EffectiveAt), Confirm: ConfirmRecovered, Allowance: policy.allowanceFor(c.Reason),
		},
		paid,
	}
	if terms.orderNo() == "" {
		events = append(events, LostOrderAwaited{Payout: c.Payout, Money: c.Money})
	}
	events = append(events, c.replaceRepeated(m, &meta)...)
	line := BreakOpened{Kind: BreakMissingHere, Outcome: LinePaid, RailID: c.RailID, Theirs: c.Money}
	said := reference + " " + line.said()
	for id, b := range m.Breaks {
		if b.Said == said { // a line opens one break, so the map's order does not matter
			return append(events, BreakClosed{Break: id, Resolution: ResolvedOurError, Note: "booked as a lost payout"}), nil
		}
	}
	return events, nil
}

// payKnown decides the command for a payout that the log has. Once that was submitted or has ended,
// statements and the rail's own reports decide its outcome.
func (c BookLostPayout) payKnown(m *Merchant, p *Payout, meta *Meta) ([]Event, error) {
	if p.Money != c.Money {
		return nil, &Invalid{"money", "differs from the " + p.Money.String() + " of payout " + p.No}
	}
	if _, awaited := m.Orderless[p.No]; awaited {
		return c.nameOrder(m, p, meta), nil
	}
	if !p.isAhead() {
		return nil, nil
	}
	if n := p.otherTransfer(c.Transfer, ""); n > 0 {
		paid, err := m.otherWentOut(p, p.State, n, c.Rail, c.RailID, c.Evidence)
		return []Event{paid}, err
	}
	paid, err := m.wentOut(p, c.Rail, c.RailID, c.Evidence)
	return []Event{paid}, err
}

func checkLost(number, rail, railID string) error {
	if !IsPayoutNo(number) {
		return &Invalid{"payout_no", "is not a payout number"}
	}
	return cmp.Or(checkID("rail", rail, MaxIDBytes), checkOptionalID("rail_id", railID, MaxReferenceBytes))
}

func (AssignLostPayout) spec() spec {
	return spec{name: "AssignLostPayout", kind: ordinary, stream: toRecovery}
}

func (c AssignLostPayout) decide(_ *Merchant, meta Meta) ([]Event, error) {
	if err := cmp.Or(checkLost(c.Number, c.Rail, c.RailID), checkID("merchant", c.Merchant, MaxIDBytes), checkPositive("money", c.Money, "")); err != nil {
		return nil, err
	}
	return platformOnly(c, meta, LostPayoutAssigned(c)), nil
}

func (LostPayoutAssigned) spec() eventSpec { return eventSpec{"LostPayoutAssigned", 1, "", none} }

func (LostPayoutAssigned) apply(*Merchant, Meta) {}
