package domain

import (
	"cmp"
	"slices"
	"time"
)

// Promise is one compensation that a merchant owes a customer. Its payouts are the first one, its
// replacements, and the follow-ups of a case about its arrival. Together they pay the customer once.
//
// A Promise is a view of the state, and is valid until the next event is applied.
type Promise struct {
	m       *Merchant
	payouts []*Payout // oldest first
}

// PromiseOf returns the promise that a payout belongs to. Its other payouts must be in memory.
func (m *Merchant) PromiseOf(p *Payout) Promise {
	if p.Promise == nil {
		return Promise{m, []*Payout{p}}
	}
	payouts := make([]*Payout, 0, len(*p.Promise))
	for _, no := range *p.Promise {
		if no == p.No {
			payouts = append(payouts, p)
		} else if other := m.findPayout(no); other != nil { // evidence about one payout lacks the others
			payouts = append(payouts, other)
		}
	}
	return Promise{m, payouts}
}

// share is what a payout means for its customer.
type share uint8

const (
	shareNone     share = iota
	shareWaiting        // it is not yet submitted
	shareMaybe          // the customer may have the money, or may yet get it
	shareReceived       // the customer has the money
)

// Reasons why a payout's share is maybe. They are also the names of REPLACEMENT_AT_RISK failures.
const (
	doubtProvider = "provider"
	doubtPaidBack = "paid_back"
	doubtDisputed = "disputed"
)

func (p *Payout) share() share {
	switch {
	case p.isAhead():
		return shareWaiting
	case p.doubt() != "":
		return shareMaybe
	case p.isHeld():
		return shareReceived
	}
	return shareNone
}

// doubt returns why the payout's share is maybe, or "".
func (p *Payout) doubt() string {
	switch {
	case p.MayStillBePaid():
		return doubtProvider
	case p.Delivery == DeliveryCredited:
		return doubtPaidBack
	case p.isHeld() && p.DoubtedBy != "":
		return doubtDisputed
	}
	return ""
}

// isHeld reports whether the customer has money of the payout, as far as anything is proved. An open
// case proves nothing.
func (p *Payout) isHeld() bool { return p.Reached() && p.repaid() < p.Money.Minor }

// isRepaid reports whether the customer had the payout's money, and has paid all of it back.
func (p *Payout) isRepaid() bool { return p.Reached() && !p.isHeld() }

func (p *Payout) isReceived() bool { return p.share() == shareReceived }

// Standing says where a promise stands.
type Standing string

// A promise has the first of these standings that fits.
const (
	StandingPaidTwice Standing = "paid_twice" // two payouts are received, or one is despite a closing
	StandingPaid      Standing = "paid"
	StandingClosed    Standing = "closed"    // a person decided not to pay it, or the customer paid it back
	StandingUnderWay  Standing = "under_way" // a payout waits, has been at its provider for under a day, or is disputed
	StandingUnpaid    Standing = "unpaid"
)

// Standing returns where the promise stands at a time. A promise that has a row among the unpaid
// customers is unpaid, even while a further payout awaits its approval.
func (pr Promise) Standing(now time.Time) Standing {
	received := pr.newest((*Payout).isReceived)
	isSecond := func(p *Payout) bool { return p != received && p.isReceived() }
	hasRow := func(p *Payout) bool { return pr.m.IsUnpaid(p, now) }
	isPending := func(p *Payout) bool { return p.IsOpen() || p.isHeld() }
	// An early closing of another payout was not about the money that has arrived.
	wasClosed := func(p *Payout) bool { return p.Closing == closedForGood || p == received && p.isClosed() }
	switch {
	case received != nil && (pr.has(isSecond) || pr.has(wasClosed)):
		return StandingPaidTwice
	case received != nil:
		return StandingPaid
	case pr.has(hasRow):
		return StandingUnpaid
	case pr.closingStands():
		return StandingClosed
	case pr.has(isPending):
		return StandingUnderWay
	}
	return StandingClosed // its only payout was withdrawn, or is imported history
}

// Current returns the payout whose money the customer has, or else the newest one that is open, or nil.
func (pr Promise) Current() *Payout {
	return cmp.Or(pr.newest((*Payout).isHeld), pr.newest((*Payout).IsOpen))
}

// blocksReplacement reports whether no other payout of the promise may be requested or sent.
func (p *Payout) blocksReplacement() bool { return p.isAhead() || p.isReceived() }

func (pr Promise) first() *Payout { return pr.payouts[0] }

// newest returns the latest payout that passes the test, or nil.
func (pr Promise) newest(test func(*Payout) bool) *Payout {
	for _, p := range slices.Backward(pr.payouts) {
		if test(p) {
			return p
		}
	}
	return nil
}

func (pr Promise) has(test func(*Payout) bool) bool { return slices.ContainsFunc(pr.payouts, test) }

func (pr Promise) includes(no string) bool {
	return pr.has(func(p *Payout) bool { return p.No == no })
}

// without leaves a payout out.
func (pr Promise) without(p *Payout) Promise {
	rest := slices.DeleteFunc(slices.Clone(pr.payouts), func(other *Payout) bool { return other.No == p.No })
	return Promise{pr.m, rest}
}

// with returns the promise that two form together.
func (pr Promise) with(other Promise) Promise {
	all := slices.Clone(pr.payouts)
	for _, p := range other.payouts {
		if !pr.includes(p.No) {
			all = append(all, p)
		}
	}
	slices.SortStableFunc(all, func(a, b *Payout) int { return cmp.Compare(a.Began, b.Began) })
	return Promise{other.m, all}
}

// join makes the promises of two payouts one.
func (m *Merchant) join(a, b *Payout) {
	joined := m.PromiseOf(a).with(m.PromiseOf(b))
	numbers := make([]string, len(joined.payouts))
	for i, p := range joined.payouts {
		numbers[i] = p.No
	}
	for _, p := range joined.payouts {
		p.Promise = &numbers
	}
}

// promisesOn returns the promises of an order, or of all parts of a purchase, oldest first. A promise
// that was withdrawn is not among them, and neither is plain imported history. o may be nil.
func (m *Merchant) promisesOn(o *Order) (all []Promise) {
	seen := map[string]bool{}
	for no := range o.numbers() {
		if seen[no] {
			continue
		}
		p := m.findPayout(no)
		if p == nil || p.isPlainHistory() {
			continue
		}
		promise := m.PromiseOf(p)
		for _, member := range promise.payouts {
			seen[member.No] = true
		}
		all = append(all, promise)
	}
	slices.SortStableFunc(all, func(a, b Promise) int { return cmp.Compare(a.first().Began, b.first().Began) })
	return all
}
