package domain

// RecordArrival takes back a case's finding that a paid payout did not reach its customer: the money
// has turned up, or the case was upheld by mistake. Dismissing a later case does not, since that may only
// say that the complaint is a repeat. Only the platform may, because the finding may be its own.
type RecordArrival struct {
	Payout   string `json:"payout_no"`
	Evidence string `json:"evidence"` // what proves that the customer has the money
}

func (c RecordArrival) spec() spec {
	return spec{name: "RecordArrival", kind: ordinary, payout: c.Payout}
}

func (c RecordArrival) needsMore(m *Merchant) []ColdKey { return m.appendMissing(nil, c.Payout) }

func (c RecordArrival) decide(m *Merchant, meta Meta) ([]Event, error) {
	if c.Evidence == "" {
		return nil, &Invalid{"evidence", "is required: describe what proves that the customer has the money"}
	}
	if err := checkText("evidence", c.Evidence, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	p, failures := m.payout(c.Payout)
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case p.Dispute != "":
		return nil, &Invalid{"payout_no", "has an open case: resolve that first"}
	case p.Reached():
		return nil, nil
	case p.Delivery != DeliveryMisdirected:
		return refuse(c, c.Payout, p.wrongState()), nil
	case p.Recovered > 0:
		return nil, &Invalid{"payout_no", "has money that was paid back: if that is wrong too, correct it first"}
	}
	return []Event{UnpaidClosed{Payout: p.No, Why: c.Evidence, Instead: p.No, Arrived: true}}, m.recalledOrder(p)
}

// noteArrival folds a RecordArrival. As after a false return, the payout counts as paid from now on, so
// whatever was requested meanwhile is weighed against it.
func (m *Merchant) noteArrival(p *Payout) {
	p.NotReceived, p.PaidSince = false, m.Rev
	m.forgetStrangers(p, strangerFound)
	m.noteAccount(p, false)
	m.noteDelivery(p, "")
	if o := m.findOrder(p.Order); o != nil {
		o.Undecided++
	}
}
