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
