package audit

import "github.com/amends-ledger/amends/domain"

// adjust books a fee, a payment difference or a write-off.
func (b *book) adjust(s *step, v domain.WalletAdjusted) {
	b.same(s, v.Money)
	switch n := v.Money.Minor; v.Category {
	case domain.AdjustFee, domain.AdjustOverpayment, domain.AdjustLoss:
		b.debited, b.available = b.debited+n, b.available-n
	case domain.AdjustFeeRefund, domain.AdjustRepayment, domain.AdjustSurplus:
		b.credited, b.available = b.credited+n, b.available+n
	case domain.AdjustWriteOff:
	default:
		s.fail(I1, "an adjustment has the unknown category %q", v.Category)
	}
}

// reverseReturn books a payout as paid again. Of one that is forgotten, it books the money alone.
func (b *book) reverseReturn(c *Checker, s *step, v domain.ReturnReversed) {
	b.same(s, v.Money)
	b.returned, b.available = b.returned-v.Money.Minor, b.available-v.Money.Minor
	key := c.key(v.Payout)
	was, known := b.settled.get(key)
	switch {
	case !known && b.settled.forgot:
		b.unsure = true // its order is forgotten too
		b.settled.put(key, settled{minor: v.Money.Minor})
	case was.returned != v.Money.Minor || was.minor != v.Money.Minor:
		s.fail(I3, "a return of %v is reversed for payout %s, which had no such return", v.Money, v.Payout)
	default:
		b.recover(c, v.Payout, -v.Money.Minor)
	}
}
