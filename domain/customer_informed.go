package domain

// InformCustomer notes that staff have told the customer of a paid payout. It sends nothing.
type InformCustomer struct {
	Payout string `json:"payout_no"`
}

// CustomerInformed records that staff have told a customer of their payout, which ends the requester's
// reminder to do so. No rule reads it.
type CustomerInformed InformCustomer

func (c InformCustomer) spec() spec {
	return spec{name: "InformCustomer", kind: ordinary, payout: c.Payout}
}

func (c InformCustomer) decide(m *Merchant, meta Meta) ([]Event, error) {
	p, failures := m.payout(c.Payout)
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case m.account(meta.Actor) == nil: // any colleague may have the customer's chat
		return refuse(c, c.Payout, m.ownerOnly(meta)...), nil
	case !p.Reached():
		return refuse(c, c.Payout, p.wrongState()), nil
	}
	return []Event{CustomerInformed(c)}, nil
}

func (e CustomerInformed) spec() eventSpec { return eventSpec{"CustomerInformed", 1, e.Payout, none} }

func (CustomerInformed) apply(*Merchant, Meta) {}
