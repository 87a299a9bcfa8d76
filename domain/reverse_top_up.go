package domain

import "strconv"

// ReverseTopUp cancels a top-up that was mistyped or that the bank took back. The reference
// can then be credited with a different amount. If the money is already spent, the wallet
// owes the shortfall.
type ReverseTopUp struct {
	Money     Money  `json:"money"`     // the amount that was booked, so that a retry cannot reverse the corrected top-up
	Reference string `json:"reference"` // of the top-up
	Why       string `json:"why,omitempty"`
}

// TopUpReversed deducts a reversed top-up from the wallet.
type TopUpReversed struct {
	// Money is the amount deducted: the top-up, less any debit or arrears that were booked
	// later under the same reference. It can be zero.
	Money     Money  `json:"money"`
	TopUp     Money  `json:"top_up"` // the amount of the top-up
	Reference string `json:"reference"`
	Why       string `json:"why,omitempty"`
}

// reversalReference identifies a reversal. Each amount can be reversed once per reference.
func reversalReference(reference string, topUp Money) string {
	if reference == "" {
		return ""
	}
	return reference + "\x00" + strconv.FormatInt(topUp.Minor, 10)
}

func reversalID(reference string, topUp Money) string {
	return bookingID(bookedReversal, reversalReference(reference, topUp))
}

func (ReverseTopUp) spec() spec { return spec{name: "ReverseTopUp", kind: ordinary} }

func (c ReverseTopUp) booking() (id, reference string, money Money) {
	return reversalID(c.Reference, c.Money), c.Reference, c.Money
}

func (c ReverseTopUp) needs() []ColdKey {
	if c.Reference == "" {
		return nil
	}
	keys := []ColdKey{{ColdBooking, reversalID(c.Reference, c.Money)}}
	for _, what := range []string{bookedCredit, bookedDebit, bookedArrears} {
		keys = append(keys, ColdKey{ColdBooking, bookingID(what, c.Reference)})
	}
	if no, _ := parseDisputeID(c.Reference); no != "" {
		keys = append(keys, ColdKey{ColdPayout, no})
	}
	return keys
}

func (c ReverseTopUp) needsMore(m *Merchant) []ColdKey {
	return appendAffected(nil, m.payoutOfEntry(bookingID(bookedCredit, c.Reference), c.Reference), "")
}

func (c ReverseTopUp) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkPositive("money", c.Money, m.Profile.Currency); err != nil {
		return nil, err
	}
	if err := checkID("reference", c.Reference, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if _, repeated := m.Booked(c); repeated {
		return nil, nil
	}
	topUp := m.findBooking(bookingID(bookedCredit, c.Reference))
	// A recovery is credited under the ID of its dispute, but is not a top-up.
	if topUp == nil || topUp.reversed() || m.disputedPayout(c.Reference) != nil {
		return refuse(c, "", Failure{Rule: RuleTopUpMissing, Name: c.Reference}), nil
	}
	if topUp.Minor != c.Money.Minor {
		return refuse(c, "", topUp.differs(c.Reference, c.Money)), nil
	}
	rest := c.Money
	for _, what := range []string{bookedDebit, bookedArrears} {
		if b := m.findBooking(bookingID(what, c.Reference)); b != nil && b.Revision > topUp.Revision {
			rest.Minor = max(rest.Minor-b.Minor, 0)
		}
	}
	return []Event{TopUpReversed{Money: rest, TopUp: c.Money, Reference: c.Reference, Why: c.Why}}, nil
}

func (TopUpReversed) spec() eventSpec  { return eventSpec{"TopUpReversed", 1, "", none} }
func (e TopUpReversed) booked() string { return reversalID(e.Reference, e.TopUp) }

func (e TopUpReversed) apply(m *Merchant, _ Meta) {
	m.Wallet.debit(e.Money.Minor)
	m.book(bookedReversal, reversalReference(e.Reference, e.TopUp), e.TopUp.Minor)
	m.forgetDifference(bookingID(bookedCredit, e.Reference), e.Reference, true)
	m.rebook(bookingID(bookedCredit, e.Reference), 0)
}

// reversed reports whether the booking of a top-up or an adjustment was reversed. None is for zero.
func (b *Booking) reversed() bool { return b != nil && b.Minor == 0 }

// rebook changes the amount of an existing booking.
func (m *Merchant) rebook(id string, minor int64) {
	if b := m.findBooking(id); b != nil {
		b.Minor, b.Revision = minor, m.Rev
		m.idle(ColdBooking, id, &b.resident)
	}
}
