package domain

import (
	"slices"
	"time"
)

// Some providers debit the paying account as soon as they accept an order, and credit it again if
// the transfer fails. For such a payout (Payout.Locked) an outgoing statement line proves only
// that the money is locked. If the payout fails, the money has to appear in a statement again.

// ReturnAwaited records that a statement shows the locked money of a failed payout leaving
// the account, and none shows its return. If it has not returned by Due, a break opens.
type ReturnAwaited struct {
	Payout string    `json:"payout_no"`
	Money  Money     `json:"money"`
	Rail   string    `json:"rail"`
	Due    time.Time `json:"due"` // deadline for the return
}

// returnGrace is how long locked money may stay away after a failure. Providers return it at once;
// the rest is for the statement to be issued and imported.
const returnGrace = 7 * day24

// awaitReturn follows the failure of a payout whose money a statement shows leaving.
func (p *Payout) awaitReturn(at time.Time) []Event {
	if !p.Locked || p.transfers().returns() > 0 {
		return nil
	}
	return []Event{ReturnAwaited{Payout: p.No, Money: p.Money, Rail: p.Rail, Due: at.Add(returnGrace)}}
}

// returnOverdue opens the break for locked money that did not come back in time. While no further
// break can be opened the deadline moves, so that the missing money is not forgotten.
func (m *Merchant) returnOverdue(p *Payout, at time.Time) []Event {
	if opened := m.reported(p, BreakOpened{Kind: BreakNotReturned}); opened != nil {
		return opened
	}
	return p.awaitReturn(at)
}

// returnsDue are the failed payouts of a rail whose locked money should be back by a time.
func (m *Merchant) returnsDue(rail string, by time.Time) (due []*Payout) {
	for _, p := range m.timers {
		if p.State == Failed && p.Rail == rail && !p.Deadline.After(by) {
			due = append(due, p)
		}
	}
	slices.SortFunc(due, (*Payout).compareDeadline)
	return due
}

func (e ReturnAwaited) spec() eventSpec { return eventSpec{"ReturnAwaited", 1, e.Payout, none} }

func (e ReturnAwaited) apply(m *Merchant, _ Meta) { m.setDeadline(m.findPayout(e.Payout), e.Due) }

// stopAwaiting ends the wait for a failed payout's locked money, which kept it in memory.
func (m *Merchant) stopAwaiting(p *Payout) {
	if p.State == Failed {
		m.setDeadline(p, time.Time{})
		m.idle(ColdPayout, p.No, &p.resident)
	}
}
