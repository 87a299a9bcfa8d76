package domain

// RefundReviewed records that the owner has compared an order's refunds with its payouts.
type RefundReviewed struct {
	OrderNo  string `json:"order_no"`
	Refunded Money  `json:"refunded"` // total that the owner saw; a higher one is a new reminder
}

func (c ReviewPayouts) needs() []ColdKey {
	if c.Refund == nil {
		return nil
	}
	return ObserveRefund{OrderNo: c.Refund.OrderNo}.needs()
}

func (c ReviewPayouts) reviewRefund(m *Merchant, meta Meta) ([]Event, error) {
	if len(Each(c.Payouts)) > 0 {
		return nil, &Invalid{"refund", "cannot be combined with payouts"}
	}
	if err := checkID("refund.order_no", c.Refund.OrderNo, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkPositive("refund.refunded", c.Refund.Refunded, m.Profile.Currency); err != nil {
		return nil, err
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if m.findOrder(c.Refund.OrderNo) == nil {
		return nil, &Invalid{"refund.order_no", "no payout or refund is recorded on the order"}
	}
	return []Event{*c.Refund}, nil
}

func (RefundReviewed) spec() eventSpec { return eventSpec{"RefundReviewed", 1, "", none} }

// Like the warning that it answers, a review is for people: no decision reads it.
func (RefundReviewed) apply(*Merchant, Meta) {}
