package domain

import (
	"slices"
	"time"
)

// Whoever closes a payout has often compensated its customer in another way. The ledger then sends
// nothing more for it, and reports a payment that it could not prevent.

// stopRefused fails a closed payout if its provider has refused every order, so that none follows.
func (m *Merchant) stopRefused(p *Payout, at time.Time) []Event {
	if !p.AllRefused() {
		return nil
	}
	stop := RecordFailed{Code: p.AttemptsSoFar().Code, Why: "not sent again, because a person closed it", Cause: CauseStopped}
	return stop.fail(m, p, at)
}

// reportPaidAfterClosed appends a break for each closed payout that a command leaves paid, and closes
// that break when the money comes back. A payout that had ended without payment has a break already.
func (m *Merchant) reportPaidAfterClosed(events []Event) []Event {
	decided := events
	for i, e := range decided {
		no := e.spec().payout
		switch e := e.(type) {
		case PayoutPaid:
			if !e.Retakes() {
				events = append(events, m.paidAfterClosed(no, decided, i)...)
			}
		case ReturnReversed:
			events = append(events, m.paidAfterClosed(no, decided, i)...)
		case PayoutReturned:
			events = append(events, m.returnedAfterClosed(no, decided)...)
		}
	}
	return events
}

// paidAfterClosed returns the break for the payment that events[i] records, if it needs one.
// MaxOpenBreaks does not apply, because nothing else would show this loss.
func (m *Merchant) paidAfterClosed(no string, events []Event, i int) []Event {
	p := m.findPayout(no)
	if p == nil || !p.WasWaived {
		return nil
	}
	cameBack := slices.ContainsFunc(events[i:], func(e Event) bool {
		returned, isReturn := e.(PayoutReturned)
		return isReturn && returned.Payout == no
	})
	if cameBack {
		return nil
	}
	n := p.Breaks + 1
	for _, e := range events {
		if opened, isBreak := e.(BreakOpened); isBreak && opened.Payout == no {
			n++
		}
	}
	return []Event{BreakOpened{Payout: no, Break: BreakID(no, n), Kind: BreakPaidAfterClosed, Rail: p.Rail, Reference: p.Reference(), Ours: p.Money, State: Paid}}
}

func (m *Merchant) returnedAfterClosed(no string, events []Event) []Event {
	for id, b := range m.Breaks { // a payout has one at most, so the order does not matter
		if b.Kind != BreakPaidAfterClosed || b.Payout != no {
			continue
		}
		alreadyClosed := slices.ContainsFunc(events, func(e Event) bool {
			closed, isClosing := e.(BreakClosed)
			return isClosing && closed.Break == id
		})
		if !alreadyClosed {
			return []Event{BreakClosed{Payout: no, Break: id, Resolution: ResolvedMatchedLater}}
		}
	}
	return nil
}
