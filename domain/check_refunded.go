package domain

import "cmp"

// CheckRefunded warns if an order's details show a refund that came after its payouts. It records
// no refund: the details already count against the order's limit, and the platform may report the
// same refund with ObserveRefund.
type CheckRefunded struct {
	OrderNo  string `json:"order_no"`
	Total    Money  `json:"total"`    // amount that the customer paid
	Refunded Money  `json:"refunded"` // total refunded according to the order's details
}

func (CheckRefunded) spec() spec { return spec{name: "CheckRefunded", kind: ordinary} }

func (c CheckRefunded) needs() []ColdKey { return ObserveRefund{OrderNo: c.OrderNo}.needs() }

func (c CheckRefunded) decide(m *Merchant, meta Meta) ([]Event, error) {
	currency := m.Profile.Currency
	if err := cmp.Or(checkID("order_no", c.OrderNo, MaxReferenceBytes), checkPositive("refunded", c.Refunded, currency), checkMoney("total", c.Total, currency)); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RoleOwner, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	o := m.findOrder(c.OrderNo)
	if o.compensated() == 0 || c.Refunded.Minor <= max(o.Refunded, o.Stated) {
		return nil, nil
	}
	current := *o
	current.Total, current.Stated = c.Total.Minor, c.Refunded.Minor
	return []Event{current.suspect(ObserveRefund{OrderNo: c.OrderNo, Money: Money{0, currency}, Reference: "order-details"})}, nil
}
