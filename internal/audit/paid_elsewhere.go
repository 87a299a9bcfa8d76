package audit

import "github.com/amends-ledger/amends/domain"

func (b *book) withdrawElsewhere(c *Checker, s *step, v domain.PaidElsewhereWithdrawn) {
	if role := s.meta.Actor.Role; role != domain.RoleOwner && role != domain.RolePlatform {
		s.fail(I4, "%s withdraws record %s, which lifts a limit of its order", s.meta.Actor, v.Number)
	}
	b.countElsewhere(c, v.OrderNo, v.Reason, -1, v.Money.Minor, v.Allowance)
}

// countElsewhere adds a compensation that was paid elsewhere to its order, or with n = -1 takes it off. The book may
// have forgotten an old order in between, so nothing goes below zero.
func (b *book) countElsewhere(c *Checker, orderNo, reason string, n int, minor int64, apart bool) {
	key := c.key(orderNo)
	o, _ := b.orders.get(key)
	o.add(int64(n)*minor, apart)
	o.count, o.minor, o.apart = max(0, o.count+n), max(0, o.minor), max(0, o.apart)
	b.orders.put(key, o)
	earlier, _ := b.reasons.get(key - c.key(reason))
	b.reasons.put(key-c.key(reason), max(0, earlier+n))
}
