package domain

import (
	"slices"
	"time"
)

// A transfer that failed is finished, but its customer was still promised money. This file is the
// one definition of when that customer counts as unpaid. The state and the views both fold it.

const (
	// providerPatience is how long a payout may be at its provider before its customer counts as unpaid.
	providerPatience = day24
	// UnpaidBeforeUpgrade is how far back the payouts of releases below UnpaidLevel count as unpaid.
	// Nobody could close them, so older ones would bury those that still matter.
	UnpaidBeforeUpgrade = 30 * day24
	// UnpaidLevel is the first Level that records replacements and closings.
	UnpaidLevel = 4
	// MaxUnpaidClosed limits the payouts of one CloseUnpaid.
	MaxUnpaidClosed = 200
	// maxOrderUnpaid limits Order.Unpaid. An older payout can still be replaced by naming it.
	maxOrderUnpaid = 100
)

// EntryBackfill is the entry point of imported history, which leaves no customer unpaid.
const EntryBackfill = "backfill"

// UnpaidAfter returns Payout.UnpaidAt after an event about the payout that took effect at a time.
// It does not apply to backfilled payouts.
func UnpaidAfter(e Event, at, before time.Time) time.Time {
	switch e := e.(type) {
	case PayoutSubmitted:
		return at.Add(providerPatience)
	case PayoutFailed, PayoutExpired, PayoutReturned:
		return at
	case PayoutRejected:
		byRule := e.Failures != nil && !hasRule(*e.Failures, RuleReplacementForbidden)
		if byRule || e.StillUnpaid {
			return at
		}
	case PayoutCancelled:
		if e.Automatic || e.StillUnpaid {
			return at
		}
	case DisputeResolved:
		if e.StillUnpaid {
			return at
		}
		return before
	case PayoutReplaced:
		if e.State.atRail() { // an approver may yet reject the replacement
			return before
		}
	case PayoutPaid, ReturnReversed, TransferRejected, UnpaidClosed:
	case TimeCorrected:
		notAfter(at.Add(providerPatience), &before)
		return before
	default:
		return before
	}
	return time.Time{}
}

// IsUnpaid reports whether the customer of a payout with this state and Payout.UnpaidAt is still unpaid.
func IsUnpaid(state PayoutState, unpaidAt, now time.Time) bool {
	switch state {
	case Failed, Returned, Expired, Rejected, Cancelled, Paid: // for Paid, see Payout.Misdirected
		return !unpaidAt.IsZero()
	case Submitted, Unknown:
		return !unpaidAt.IsZero() && !now.Before(unpaidAt)
	}
	return false // it was refused, or waits for somebody who has a deadline
}

// IsUnpaid reports whether the payout's customer is still unpaid.
func (p *Payout) IsUnpaid(now time.Time) bool { return IsUnpaid(p.State, p.UnpaidAt, now) }

func hasRule(failures []Failure, rule Rule) bool {
	return slices.ContainsFunc(failures, func(f Failure) bool { return f.Rule == rule })
}

// UnpaidPayout is a payout of an order that has ended with its customer unpaid, closed or in doubt. It has
// what it takes to recognize a repeated request, and to load the payouts that decide it.
type UnpaidPayout struct {
	Payout string
	Reason string
	Amount int64  // minor units
	Chain  *Chain `json:",omitempty"`

	Listed    bool `json:",omitempty"` // its customer counts as unpaid
	Allowance bool `json:",omitempty"` // as in Payout
}

// noteUnpaid folds an event into Payout.UnpaidAt and Order.Unpaid, after the payout's state.
func (m *Merchant) noteUnpaid(p *Payout, e Event, at time.Time) {
	if p.Backfilled {
		return
	}
	p.UnpaidAt = UnpaidAfter(e, at, p.UnpaidAt)
	paid, isPayment := e.(PayoutPaid)
	arrived := isPayment && !paid.Retakes() // the transfer that somebody had stopped waiting for
	p.Waived = p.Waived && p.UnpaidAt.IsZero() && !arrived
	o := m.findOrder(p.Order)
	if o == nil {
		return
	}
	o.noteGuessed(p, e)
	unpaid := slices.DeleteFunc(slices.Clone(o.Unpaid), func(u UnpaidPayout) bool { return u.Payout == p.No })
	listed := !p.UnpaidAt.IsZero()
	withoutPayment := !p.IsOpen() && !p.Reached()
	if withoutPayment && (listed || p.Waived || p.InDoubt) {
		unpaid = append(unpaid, UnpaidPayout{Payout: p.No, Reason: p.Reason, Amount: p.Money.Minor, Chain: p.Chain, Listed: listed, Allowance: p.Allowance})
	}
	o.Unpaid = nil // when empty, as a snapshot restores it
	if len(unpaid) > 0 {
		o.Unpaid = unpaid[max(0, len(unpaid)-maxOrderUnpaid):]
	}
}

// CloseUnpaid records that the customers of unpaid payouts will not be paid through the ledger, and why.
// The requester, the owner and the platform may decide so. A payout that is at its provider can be closed
// before it counts as unpaid, and fails first if the provider has refused it so far. One that can still be
// cancelled is refused, since it would be paid. Others that are not unpaid are ignored.
type CloseUnpaid struct {
	Payouts *[]string `json:"payouts"` // numbers of the payouts
	Why     string    `json:"why"`
}

// UnpaidClosed records that a payout's customer no longer counts as unpaid. Either a person
// decided so, or another payout of its chain has taken its place.
type UnpaidClosed struct {
	Payout  string `json:"payout_no"`
	Why     string `json:"why,omitempty"`               // the person's reason
	Instead string `json:"instead_payout_no,omitempty"` // the other payout; absent if a person decided
	// Kept marks a return that renews a person's earlier decision, which has the reason.
	Kept bool `json:"kept,omitempty"`
}

// keepClosed appends a closing for each return of a payout that a person had closed after it ended.
// A correction made it PAID in between, but the customer was still compensated otherwise.
func (m *Merchant) keepClosed(events []Event) []Event {
	for _, e := range events {
		returned, isReturn := e.(PayoutReturned)
		if !isReturn {
			continue
		}
		p := m.findPayout(returned.Payout)
		if p == nil || !p.Waived || p.atRail() {
			continue
		}
		if chain := p.chain().Payouts; chain[len(chain)-1] == p.No { // a replacement overrules the decision
			events = append(events, UnpaidClosed{Payout: p.No, Kept: true})
		}
	}
	return events
}

func (CloseUnpaid) spec() spec { return spec{name: "CloseUnpaid", kind: ordinary} }

func (c CloseUnpaid) needs() (keys []ColdKey) {
	for _, no := range Each(c.Payouts) {
		keys = appendAffected(keys, no, "")
	}
	return keys
}

func (c CloseUnpaid) needsMore(m *Merchant) (keys []ColdKey) {
	for _, no := range Each(c.Payouts) {
		keys = m.appendMissing(keys, no)
	}
	return keys
}

func (c CloseUnpaid) decide(m *Merchant, meta Meta) (events []Event, _ error) {
	if n := len(Each(c.Payouts)); n < 1 || n > MaxUnpaidClosed {
		return nil, &Invalid{"payouts", "must have 1 to " + itoa(MaxUnpaidClosed) + " entries"}
	}
	if c.Why == "" {
		return nil, &Invalid{"why", "is required: say why the customer will not be paid"}
	}
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	for i, no := range *c.Payouts {
		p, failures := m.payout(no)
		if failures != nil {
			return refuse(c, "", failures...), nil
		}
		if !m.MayCloseUnpaid(meta.Actor, p) {
			return refuse(c, no, Failure{Rule: RulePermissionMissing, Name: meta.Actor.String()}), nil
		}
		if p.isAhead() {
			return refuse(c, no, p.wrongState()), nil
		}
		if !p.UnpaidAt.IsZero() && !slices.Contains((*c.Payouts)[:i], no) {
			events = append(events, m.stopRefused(p, meta.EffectiveAt)...)
			events = append(events, UnpaidClosed{Payout: no, Why: c.Why})
		}
	}
	return events, nil
}

// MayCloseUnpaid reports whether the actor may decide that the payout's customer stays unpaid.
func (m *Merchant) MayCloseUnpaid(a Actor, p *Payout) bool {
	return a.Role == RolePlatform || m.actsFor(a, p)
}

func (e UnpaidClosed) spec() eventSpec { return eventSpec{"UnpaidClosed", 1, e.Payout} }

func (e UnpaidClosed) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	p.Waived = e.Instead == ""
	p.WasWaived = p.WasWaived || p.Waived
	m.noteUnpaid(p, e, meta.EffectiveAt)
}
