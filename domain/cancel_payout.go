package domain

// CancelPayout cancels a payout that has not been submitted to a rail.
type CancelPayout struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`
	// StillUnpaid says that the customer is still owed the money.
	StillUnpaid bool `json:"still_unpaid,omitempty"`
	// Order is as in ApprovePayout, or nil if it could not be looked up.
	Order *OrderFacts `json:"-"`
}

// PayoutCancelled records a cancellation and releases what PayoutRequested reserved.
type PayoutCancelled struct {
	Payout string `json:"payout_no"`
	Money  Money  `json:"money"`
	Why    string `json:"why,omitempty"`
	// Automatic is set if nobody decided on this payout: its requester's ID went to a successor,
	// the service was closed, or a dispute found that its account is somebody else's.
	Automatic bool `json:"automatic,omitempty"`
	// StillUnpaid is as in PayoutRejected.
	StillUnpaid bool `json:"still_unpaid,omitempty"`
}

func (c CancelPayout) spec() spec {
	return spec{name: "CancelPayout", kind: ordinary, payout: c.Payout}
}

func (c CancelPayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	p, failures := m.payout(c.Payout)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if !m.actsFor(meta.Actor, p) {
		return refuse(c, c.Payout, Failure{Rule: RulePermissionMissing, Name: meta.Actor.String()}), nil
	}
	switch p.State {
	case Requested, AwaitingSMS, AwaitingApproval, Authorized:
		unpaid := m.declineLeavesUnpaid(p, c.StillUnpaid, c.Order)
		return []Event{PayoutCancelled{Payout: p.No, Money: p.Money, Why: c.Why, StillUnpaid: unpaid}}, nil
	case Cancelled:
		return nil, nil
	}
	return refuse(c, c.Payout, p.wrongState()), nil
}

func (e PayoutCancelled) spec() eventSpec { return eventSpec{"PayoutCancelled", 1, e.Payout} }

func (e PayoutCancelled) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	m.release(p, Cancelled, meta.EffectiveAt)
	m.noteUnpaid(p, e, meta.EffectiveAt)
}
