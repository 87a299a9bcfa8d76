package domain

// RecordSMSReceipt reports a provider's delivery receipt for an accepted message: either
// delivered, or the reason for a permanent failure.
type RecordSMSReceipt struct {
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	Send      int    `json:"send"`
	Provider  string `json:"provider"`
	Delivered bool   `json:"delivered"`     // whether the message was delivered
	Why       string `json:"why,omitempty"` // reason for the delivery failure
}

// SMSDelivered records that the message was delivered.
type SMSDelivered struct {
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	Send      int    `json:"send"`
	Provider  string `json:"provider"`
}

// SMSNotDelivered records that the provider accepted the message but could not deliver it.
type SMSNotDelivered struct {
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	Send      int    `json:"send"`
	Provider  string `json:"provider"`
	Why       string `json:"why"`
}

func (c RecordSMSReceipt) spec() spec {
	return spec{name: "RecordSMSReceipt", kind: outcome, payout: c.Payout}
}

// decide believes "delivered" whenever it comes, and "not delivered" only as long as nothing
// shows that the text is there: providers repeat themselves, out of order.
func (c RecordSMSReceipt) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkOptionalID("provider", c.Provider, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if !c.Delivered && c.Why == "" {
		return nil, &Invalid{"why", "must not be empty"}
	}
	p, failures := m.sendOf(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if now := p.Challenge; now.ID != c.Challenge || now.Delivered {
		return nil, nil // of an older code, or the same again
	}
	if c.Delivered {
		return []Event{SMSDelivered{Payout: p.No, Challenge: c.Challenge, Send: c.Send, Provider: c.Provider}}, nil
	}
	if p.Challenge.Lost != "" || p.codeWasTyped() {
		return nil, nil
	}
	return []Event{SMSNotDelivered{Payout: p.No, Challenge: c.Challenge, Send: c.Send, Provider: c.Provider, Why: c.Why}}, nil
}

// codeWasTyped tells whether the payout went on, which its code alone lets it.
func (p *Payout) codeWasTyped() bool {
	return p.State != AwaitingSMS && p.State != Cancelled && p.State != Expired
}

func (e SMSDelivered) spec() eventSpec    { return eventSpec{"SMSDelivered", 1, e.Payout, none} }
func (e SMSNotDelivered) spec() eventSpec { return eventSpec{"SMSNotDelivered", 1, e.Payout, none} }

func (e SMSDelivered) apply(m *Merchant, _ Meta) {
	c := m.findPayout(e.Payout).challenge()
	c.Delivered, c.Lost = true, ""
}

func (e SMSNotDelivered) apply(m *Merchant, _ Meta) { m.findPayout(e.Payout).challenge().Lost = e.Why }
