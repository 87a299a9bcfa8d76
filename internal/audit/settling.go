package audit

import (
	"cmp"

	"github.com/amends-ledger/amends/domain"
)

// end takes a payout out of the open ones, if the amount is the one it reserved.
func (b *book) end(s *step, no string, p *payout, m domain.Money) {
	if m.Minor != p.minor || m.Currency != b.currency {
		s.fail(I1, "%v is posted for payout %s, which reserved %s", m, no, b.money(p.minor))
	}
	b.held -= m.Minor
	delete(b.open, no)
}

func (b *book) pay(c *Checker, s *step, v domain.PayoutPaid) {
	if v.Retakes() {
		b.payAfterAll(c, s, v)
		return
	}
	p := b.payout(s, I3, v.Payout)
	if p == nil {
		return
	}
	if p.phase < submitted && v.After == "" { // else a rail says so, and a break tells it
		s.fail(I5, "payout %s is paid while %v", v.Payout, p.phase)
	}
	b.settle(c, p, &v)
	b.end(s, v.Payout, p, v.Money)
	b.paid += v.Money.Minor
	b.settled.put(c.key(v.Payout), b.settledAs(p, &v))
}

func (b *book) settledAs(p *payout, v *domain.PayoutPaid) settled {
	was := settled{minor: p.minor, order: p.order, apart: p.apart, terms: b.chains.retire(v.Payout)}
	if v.Rail == sandboxRail || v.Rail == "" {
		p.over, p.facts, p.challenge = nil, nil, ""
		was.test = p
	}
	return was
}

// settle hands a payment to the comparison with the rail's book.
func (b *book) settle(c *Checker, p *payout, v *domain.PayoutPaid) {
	reference := cmp.Or(v.Reference, v.Payout)
	if p.phase < submitted || reference != p.reference(v.Payout) {
		c.rail.unsettled(v.Rail, reference)
		if p.phase >= submitted { // an earlier transfer was paid after all, and this one is still out
			c.rail.unsettled(p.rail, p.reference(v.Payout))
		}
		return
	}
	c.rail.settled(p.rail, reference, p.sent, outcomePaid, v.Evidence)
}

// payAfterAll books a payout that had ended unpaid: what was given back is taken
// again. Of one that ended so long ago that it is forgotten, the money alone.
func (b *book) payAfterAll(c *Checker, s *step, v domain.PayoutPaid) {
	key := c.key(v.Payout)
	b.available -= v.Money.Minor
	b.paid += v.Money.Minor
	p, ok := b.ended.get(key)
	if !ok {
		if !b.ended.forgot {
			s.fail(I3, "payout %s is recorded as paid after being %s, but never had that status", v.Payout, v.After)
		}
		c.rail.unsettled(v.Rail, cmp.Or(v.Reference, v.Payout))
		b.unsure = true // its order is forgotten too
		b.settled.put(key, settled{minor: v.Money.Minor})
		return
	}
	b.ended.drop(key)
	if v.Money.Minor != p.minor || v.Money.Currency != b.currency {
		s.fail(I1, "%v is posted for payout %s, which reserved %s", v.Money, v.Payout, b.money(p.minor))
	}
	if p.phase >= submitted {
		c.rail.unfailed(p.rail, p.reference(v.Payout), p.sent)
	}
	b.settle(c, p, &v)
	b.reask(p)
	b.settled.put(key, b.settledAs(p, &v))
}

func (b *book) fail(c *Checker, s *step, v domain.PayoutFailed) {
	p := b.payout(s, I6, v.Payout)
	if p == nil {
		return
	}
	if p.phase < submitted {
		s.fail(I6, "payout %s fails at a rail while %v", v.Payout, p.phase)
	}
	c.rail.settled(p.rail, p.reference(v.Payout), p.sent, outcomeFailed, v.Evidence)
	b.release(c, s, v.Payout, p, v.Money)
}

// giveUp ends a payout that no rail has: cancelled, expired or rejected.
func (b *book) giveUp(c *Checker, s *step, no string, m domain.Money) {
	p := b.payout(s, I6, no)
	if p == nil {
		return
	}
	if p.phase >= submitted {
		s.fail(I6, "the hold of payout %s is released while it is %v", no, p.phase)
	}
	b.release(c, s, no, p, m)
}

func (b *book) release(c *Checker, s *step, no string, p *payout, m domain.Money) {
	b.end(s, no, p, m)
	b.available += m.Minor
	b.unask(p)
	p.over, p.facts, p.challenge = nil, nil, ""
	b.ended.put(c.key(no), p)
}

func (b *book) giveBack(c *Checker, s *step, v domain.PayoutReturned) {
	key := c.key(v.Payout)
	was, ok := b.settled.get(key)
	switch {
	case !ok:
		s.fail(I3, "payout %s is returned, but was not paid within the return window", v.Payout)
	case was.returned > 0:
		s.fail(I3, "payout %s is returned twice", v.Payout)
	case v.Money.Minor != was.minor:
		s.fail(I1, "payout %s of %s is returned as %v", v.Payout, b.money(was.minor), v.Money)
	}
	b.returned, b.available = b.returned+v.Money.Minor, b.available+v.Money.Minor
	was.returned += v.Money.Minor
	b.settled.put(key, was)
	b.lower(was, v.Money.Minor)
}

// recover takes off the order what the customer gave back. The wallet is credited
// by an event of its own. A correction has a negative amount.
func (b *book) recover(c *Checker, payout string, minor int64) {
	key := c.key(payout)
	was, ok := b.settled.get(key)
	if !ok {
		b.unsure = true // paid so long ago that its order is forgotten
		return
	}
	was.returned += minor
	b.settled.put(key, was)
	b.lower(was, minor)
}

// lower takes off an order what the customer does not have any more.
func (b *book) lower(was settled, minor int64) {
	if o, ok := b.orders.get(was.order); ok && was.order != 0 {
		o.add(-minor, was.apart)
		b.orders.put(was.order, o)
	}
}
