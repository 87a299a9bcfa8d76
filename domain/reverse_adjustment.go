package domain

// ReverseAdjustment cancels an adjustment with an opposite entry. Its reference stays used, so the
// right entry needs another one. A break that it settled opens again, under a new ID.
type ReverseAdjustment struct {
	Category  string `json:"category"`  // of the adjustment
	Money     Money  `json:"money"`     // the amount that was booked
	Reference string `json:"reference"` // of the adjustment
}

// oppositeCategories have the opposite effect on the wallet.
var oppositeCategories = map[string]string{
	AdjustFee: AdjustFeeRefund, AdjustFeeRefund: AdjustFee, AdjustOverpayment: AdjustRepayment, AdjustRepayment: AdjustOverpayment,
	AdjustLoss: AdjustSurplus, AdjustSurplus: AdjustLoss, AdjustWriteOff: AdjustWriteOff,
}

func (ReverseAdjustment) spec() spec { return spec{name: "ReverseAdjustment", kind: ordinary} }

func (c ReverseAdjustment) original() AdjustWallet {
	return AdjustWallet{Category: c.Category, Money: c.Money, Reference: c.Reference}
}

func (c ReverseAdjustment) event() WalletAdjusted {
	return WalletAdjusted{Category: oppositeCategories[c.Category], Money: c.Money, Reference: c.Reference, Reverses: c.Category}
}

func (c ReverseAdjustment) booking() (id, reference string, money Money) {
	return c.event().booked(), c.Reference, c.Money
}

func (c ReverseAdjustment) needs() []ColdKey {
	if c.Reference == "" {
		return nil
	}
	return []ColdKey{{ColdBooking, c.event().booked()}, {ColdBooking, c.original().event().booked()}}
}

func (c ReverseAdjustment) needsMore(m *Merchant) []ColdKey {
	booking := c.original().event().booked()
	return appendAffected(m.reopenNeeds(m.findBooking(booking)), m.payoutOfEntry(booking, c.Reference), "")
}

func (c ReverseAdjustment) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.original().check(m.Profile.Currency); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform, RoleFinance); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if events, known := m.booked(c); known {
		return events, nil
	}
	b := m.findBooking(c.original().event().booked())
	if b == nil || b.Category != c.Category {
		return nil, &Invalid{"reference", "no " + c.Category + " is booked under " + c.Reference}
	}
	if b.Minor != c.Money.Minor {
		return refuse(c, "", b.differs(c.Reference, c.Money)), nil
	}
	if _, ok := addMinor(max(m.Wallet.Credited, m.Wallet.Debited), c.Money.Minor); !ok {
		return nil, &Invalid{"money", "the wallet's totals would exceed the maximum amount"}
	}
	if c.Category == AdjustFee || c.Category == AdjustOverpayment { // reverse its refund, repayment or write-off first
		opposite := AdjustWallet{Category: oppositeCategories[c.Category], Money: c.Money}
		if failures := opposite.failures(m, meta); failures != nil {
			return refuse(c, "", failures...), nil
		}
	}
	return append([]Event{c.event()}, m.reopenBreak(b.Break)...), nil
}
