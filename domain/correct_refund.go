package domain

// CorrectRefund sets the amount of a refund that ObserveRefund recorded. An amount of zero
// reverses it, as for a refund that failed. The reference stays booked, so a late repeat of
// the first report cannot bring the wrong amount back.
type CorrectRefund struct {
	OrderNo   string `json:"order_no"`
	Money     Money  `json:"money"`     // amount that was really refunded; zero reverses the refund
	Reference string `json:"reference"` // refund reference
}

// RefundCorrected is the result of CorrectRefund.
type RefundCorrected struct {
	OrderNo   string `json:"order_no"`
	Money     Money  `json:"money"`     // amount of the refund after the correction
	Previous  Money  `json:"previous"`  // amount of the refund before it
	Reference string `json:"reference"` // refund reference
}

func (CorrectRefund) spec() spec { return spec{name: "CorrectRefund", kind: ordinary} }

func (c CorrectRefund) booking() (id, reference string, money Money) {
	return ObserveRefund(c).booking()
}

func (c CorrectRefund) needs() []ColdKey { return ObserveRefund(c).needs() }

func (c CorrectRefund) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkID("order_no", c.OrderNo, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkMoney("money", c.Money, m.Profile.Currency); err != nil {
		return nil, err
	}
	if err := checkID("reference", c.Reference, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	id, _, _ := c.booking()
	b, o := m.findBooking(id), m.findOrder(c.OrderNo)
	if b == nil || o == nil {
		return nil, &Invalid{"reference", "no refund with this reference is recorded on the order"}
	}
	change := c.Money.Minor - b.Minor
	if change == 0 {
		return nil, nil
	}
	if _, ok := addMinor(o.Refunded-b.Minor, c.Money.Minor); !ok {
		return nil, &Invalid{"money", "the order's total refunds would exceed the maximum amount"}
	}
	corrected := RefundCorrected{OrderNo: c.OrderNo, Money: c.Money, Previous: Money{b.Minor, c.Money.Currency}, Reference: c.Reference}
	if change < 0 || o.compensated() == 0 {
		return []Event{corrected}, nil
	}
	return []Event{corrected, o.suspect(ObserveRefund{c.OrderNo, Money{change, c.Money.Currency}, c.Reference})}, nil
}

func (RefundCorrected) spec() eventSpec { return eventSpec{"RefundCorrected", 1, "", none} }

func (e RefundCorrected) booked() string {
	return bookingID(bookedRefund, ofOrder(e.OrderNo, e.Reference))
}

func (e RefundCorrected) apply(m *Merchant, _ Meta) {
	o := m.order(e.OrderNo)
	o.Refunded += e.Money.Minor - e.Previous.Minor
	if b := m.findBooking(e.booked()); b != nil {
		b.Minor, b.Revision = e.Money.Minor, m.Rev
		m.idle(ColdBooking, e.booked(), &b.resident)
	}
	if o.Open == 0 {
		m.idle(ColdOrder, e.OrderNo, &o.resident)
	}
}
