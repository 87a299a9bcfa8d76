package audit

import "github.com/amends-ledger/amends/domain"

const sandboxRail = "sandbox"

// void takes a test's booking back, and with the last one what it has used of the limits.
func (b *book) void(c *Checker, s *step, v domain.PayoutVoided) {
	key := c.key(v.Payout)
	was, wasPaid := b.settled.get(key)
	p, hadEnded := b.ended.get(key)
	if wasPaid {
		p = was.test
	}
	switch {
	case b.open[v.Payout] != nil:
		s.fail(I6, "payout %s is voided while it is open", v.Payout)
	case wasPaid && p == nil, hadEnded && p.rail != "" && p.rail != sandboxRail:
		s.fail(I3, "payout %s is voided, but a real rail has had it", v.Payout)
	case v.Booking != nil && !wasPaid && !b.settled.forgot:
		s.fail(I3, "the money of payout %s is taken back, but it was never paid", v.Payout)
	}
	b.takeBack(v.Booking)
	if wasPaid && v.State == "" {
		b.recover(c, v.Payout, v.Booking.Net())
	}
	if v.State == "" {
		return
	}
	if p == nil {
		b.unsure = true // it ended so long ago that its order is forgotten
		return
	}
	if wasPaid {
		if was.returned != 0 || v.Booking.Net() != was.minor {
			s.fail(I1, "voiding payout %s does not take back what it has moved", v.Payout)
		}
		b.unask(p)
	}
	if p.exempt {
		b.account(p.account).exemptDay.undo(p.day, p.minor)
	}
	b.settled.drop(key)
	b.ended.drop(key)
}

// takeBack undoes a booking, which may be nil.
func (b *book) takeBack(booking *domain.VoidedBooking) {
	if booking == nil {
		return
	}
	b.available += booking.Net()
	switch minor := booking.Money.Minor; booking.Category {
	case "paid":
		b.paid -= minor
	case "returned":
		b.returned -= minor
	case "return_reversal":
		b.returned += minor
	case "recovered":
		b.credited -= minor
	case "recovery_reversal":
		b.debited -= minor
	}
}
