package domain

import (
	"slices"
	"time"
)

// The outcome of one payout concerns the others of its chain. Whatever command records it, the same
// append stops a replacement that is no longer needed, opens a break for a second payment, and
// leaves at most one reason to count the customer as unpaid.

// chainMember is a payout of a chain as it is after the events of a command.
type chainMember struct {
	payout   *Payout // before them
	state    PayoutState
	unpaidAt time.Time
	inDoubt  bool
	paidNow  bool // the command records its payment
	breaks   int
}

// settleChains appends what a command's events mean for the chains of their payouts.
func (m *Merchant) settleChains(events []Event, at time.Time) []Event {
	var settled []string // the first payout of each chain
	decided := events
	for _, e := range decided {
		if outcomeState(e) == "" {
			continue
		}
		p := m.findPayout(e.spec().payout)
		if p == nil || p.Chain == nil || slices.Contains(settled, p.Chain.Payouts[0]) {
			continue
		}
		settled = append(settled, p.Chain.Payouts[0])
		members := m.membersAfter(p.Chain, decided, at)
		events = append(events, stopWaiting(members)...)
		events = append(events, m.secondPayments(members)...)
		events = append(events, closeSuperseded(members)...)
	}
	return events
}

// outcomeState is the state that an event gives its payout, if others of its chain depend on it.
func outcomeState(e Event) PayoutState {
	switch e := e.(type) {
	case PayoutCancelled:
		if e.StillUnpaid { // commands that cancel many payouts do not load their chains
			return Cancelled
		}
	case PayoutPaid, ReturnReversed:
		return Paid
	case PayoutFailed:
		return Failed
	case PayoutReturned:
		return Returned
	case DisputeResolved:
		if e.StillUnpaid {
			return Returned // as far as its customer is concerned
		}
	case PayoutExpired:
		return Expired
	case PayoutRejected:
		return Rejected
	case TransferRejected:
		return Authorized
	}
	return ""
}

func (m *Merchant) membersAfter(c *Chain, events []Event, at time.Time) []chainMember {
	members := make([]chainMember, len(c.Payouts))
	for i, no := range c.Payouts {
		p := m.findPayout(no)
		members[i] = chainMember{payout: p, state: p.State, unpaidAt: p.UnpaidAt, inDoubt: p.InDoubt, breaks: p.Breaks}
		if p.Misdirected { // the customer does not have the money, but the wallet may not have it either
			members[i].state, members[i].inDoubt = Returned, true
		}
		for _, e := range events {
			if e.spec().payout == no {
				members[i].fold(e, at)
			}
		}
	}
	return members
}

func (c *chainMember) fold(e Event, at time.Time) {
	c.unpaidAt = UnpaidAfter(e, at, c.unpaidAt)
	if state := outcomeState(e); state != "" {
		c.state, c.paidNow, c.inDoubt = state, state == Paid, false
	}
	switch e := e.(type) {
	case PayoutFailed:
		c.inDoubt = e.inDoubt()
	case DisputeResolved:
		c.inDoubt = c.inDoubt || e.StillUnpaid
	case BreakOpened:
		c.breaks++
	}
}

// stopWaiting rejects a payout that is not yet submitted if another one is paid, or has replaced it
// and is still open.
func stopWaiting(members []chainMember) (events []Event) {
	for i := range members {
		waiting := &members[i]
		if !waiting.state.isAhead() {
			continue
		}
		for j, other := range members {
			replaced := j > i && other.state.isOpen()
			if other.state != Paid && !replaced {
				continue
			}
			failure := Failure{Rule: RuleReplacementForbidden, Name: "paid", Earlier: other.payout.No}
			if replaced {
				failure.Name = "waiting"
			}
			p := waiting.payout
			events = append(events, PayoutRejected{Payout: p.No, Money: p.Money, Why: string(failure.Rule), Failures: &[]Failure{failure}})
			waiting.state = Rejected
			break
		}
	}
	return events
}

// secondPayments opens a break when a payout is paid while another one is paid or at its provider.
// The break closes when either payment is known to have failed or come back.
func (m *Merchant) secondPayments(members []chainMember) (events []Event) {
	for i := range members {
		for j := range members[:i] {
			paid, other := &members[i], &members[j]
			if !paid.paidNow {
				paid, other = other, paid
			}
			id := m.breakBetween(paid.payout.No, other.payout.No)
			switch {
			case id == "" && paid.paidNow && other.moneyOut():
				events = append(events, paid.paidBeside(other))
			case id != "" && (paid.moneyBack() || other.moneyBack()):
				events = append(events, BreakClosed{Payout: m.Breaks[id].Payout, Break: id, Resolution: ResolvedMatchedLater})
			}
		}
	}
	return events
}

func (c *chainMember) moneyOut() bool  { return c.state == Paid || c.state.atRail() }
func (c *chainMember) moneyBack() bool { return !c.moneyOut() && !c.inDoubt }

// paidBeside is the break for a payment that has just been recorded. MaxOpenBreaks does not apply,
// because nothing else would show this loss.
func (c *chainMember) paidBeside(other *chainMember) BreakOpened {
	p := c.payout
	c.breaks++
	return BreakOpened{
		Payout: p.No, Break: BreakID(p.No, c.breaks), Kind: BreakPaidTwice, Rail: p.Rail, Reference: p.Reference(),
		Ours: p.Money, State: Paid, Other: other.payout.No,
	}
}

// breakBetween returns the ID of the open PAID_TWICE break about two payouts, or "".
func (m *Merchant) breakBetween(a, b string) string {
	for id, open := range m.Breaks { // a pair has one at most, so the order does not matter
		if open.Payout == a && open.Other == b || open.Payout == b && open.Other == a {
			return id
		}
	}
	return ""
}

// closeSuperseded stops counting a payout as unpaid if another one pays its customer, or keeps them in view.
func closeSuperseded(members []chainMember) (events []Event) {
	for i, unpaid := range members {
		if unpaid.unpaidAt.IsZero() {
			continue
		}
		for j, other := range members {
			listed := !other.unpaidAt.IsZero() && (j > i || other.state.atRail())
			inView := !unpaid.state.atRail() && (listed || other.state.isAhead())
			if other.state == Paid || inView {
				events = append(events, UnpaidClosed{Payout: unpaid.payout.No, Instead: other.payout.No})
				break
			}
		}
	}
	return events
}
