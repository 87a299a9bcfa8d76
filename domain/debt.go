package domain

import (
	"cmp"
	"time"
)

// A customer is owed what is neither paid nor under way: an unpaid promise, or the rest of an upheld case. Each part
// of a compensation is owed under one payout's number at most, so the amounts can be added up.

// DueOn returns the amount to pay again if a payout stands for an unpaid promise, and otherwise zero. The payout's
// promise and order must be in memory.
func (m *Merchant) DueOn(p *Payout, now time.Time) Money {
	if listed, due := m.PromiseOf(p).owed(now); listed == p {
		return due
	}
	return Money{}
}

// RestLeft is [Merchant.RestOwed] without what is under way, or due on a follow-up. Call it within
// [Merchant.WithRecords].
func (m *Merchant) RestLeft(payoutNo string, now time.Time) (rest Money, left bool) {
	s := m.owedFor(payoutNo)
	if s == nil {
		return Money{}, false
	}
	covered, _ := m.paidToward(s)
	for _, promise := range m.promisesNear(s) {
		p, amount := promise.owed(now)
		if promise.Standing(now) == StandingUnderWay {
			p = promise.Current()
			amount = p.Money
		}
		if p == nil || promise.has((*Payout).isHeld) {
			continue
		}
		if part, _ := m.partOfRest(s, p, promise); part > 0 {
			forOtherDebt := p.Money.Minor - part
			covered.Minor += max(0, amount.Minor-forOtherDebt)
		}
	}
	return Money{max(0, s.Claimed-covered.Minor), covered.Currency}, covered.Minor == 0 || covered.Minor < s.Claimed
}

// owed returns the payout under which a promise is owed, and how much. The payout is nil if nothing is owed.
func (pr Promise) owed(now time.Time) (*Payout, Money) {
	if pr.Standing(now) != StandingUnpaid || pr.AwaitingRuling(now) != nil {
		return nil, Money{}
	}
	listed := pr.listed(now)
	if listed.IsOpen() {
		return listed, listed.Money
	}
	summary := pr.Summary(now)
	return listed, cmp.Or(summary.Due, summary.Promised)
}

// listed returns the payout that has the promise's row among the unpaid customers, or nil.
func (pr Promise) listed(now time.Time) *Payout {
	return pr.newest(func(p *Payout) bool { return pr.m.IsUnpaid(p, now) })
}

// AwaitingRuling returns the payout whose arrival an open case doubts, if its resend has expired, and otherwise nil.
// Until that case is decided, nobody knows that the customer is owed anything.
func (pr Promise) AwaitingRuling(now time.Time) *Payout {
	if pr.Standing(now) != StandingUnpaid || pr.listed(now).State != Expired {
		return nil
	}
	return pr.newest(func(p *Payout) bool { return p.doubt() == doubtDisputed })
}
