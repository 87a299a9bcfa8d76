package domain

import "time"

// RecordSMSSent reports that the provider accepted a message.
type RecordSMSSent struct {
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	Send      int    `json:"send"`
	Provider  string `json:"provider"`
	MessageID string `json:"message_id,omitempty"`
}

// RecordSMSFailed reports that the provider did not accept a message, or that the phone's
// rate limits (CountPhoneSend) block it until RetryAt. A retried send is not a resend: it
// carries the same code.
type RecordSMSFailed struct {
	Payout    string    `json:"payout_no"`
	Challenge string    `json:"challenge"`
	Send      int       `json:"send"`
	Provider  string    `json:"provider"`
	Why       string    `json:"why"`
	RetryAt   time.Time `json:"retry_at,omitzero"` // earliest time for the next message to this phone
}

// SMSSent records that the provider accepted the message.
type SMSSent RecordSMSSent

// SMSSendFailed records that the message was not sent.
type SMSSendFailed RecordSMSFailed

func (c RecordSMSSent) spec() spec {
	return spec{name: "RecordSMSSent", kind: outcome, payout: c.Payout}
}

func (c RecordSMSFailed) spec() spec {
	return spec{name: "RecordSMSFailed", kind: outcome, payout: c.Payout}
}

func (c RecordSMSSent) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkOptionalID("provider", c.Provider, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkOptionalID("message_id", c.MessageID, MaxReferenceBytes); err != nil {
		return nil, err
	}
	p, failures := m.sendOf(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if p.Challenge.ID != c.Challenge || p.Challenge.Sent {
		return nil, nil // an older code's report, or this one's again
	}
	all, _ := m.Sharing(p)
	var events []Event
	for _, q := range all {
		c.Payout = q.No
		events = append(events, SMSSent(c))
	}
	return events, nil
}

// decide records a failure once, and again only if another time to wait for is
// known: what matters is that the code did not go out.
func (c RecordSMSFailed) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkOptionalID("provider", c.Provider, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	p, failures := m.sendOf(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	now := p.Challenge
	if now.ID != c.Challenge || now.Sent || now.SendFailed && now.RetryAt.Equal(c.RetryAt) {
		return nil, nil
	}
	c.RetryAt = c.RetryAt.UTC().Round(0)
	all, _ := m.Sharing(p)
	var events []Event
	for _, q := range all {
		c.Payout = q.No
		events = append(events, SMSSendFailed(c))
	}
	return events, nil
}

// sendOf is the payout whose code a sender reports on, or why it is refused.
func (m *Merchant) sendOf(payout string, meta Meta) (*Payout, []Failure) {
	if failures := m.only(meta, RoleSender, RolePlatform); failures != nil {
		return nil, failures
	}
	return m.payout(payout)
}

func (e SMSSent) spec() eventSpec       { return eventSpec{"SMSSent", 1, e.Payout, none} }
func (e SMSSendFailed) spec() eventSpec { return eventSpec{"SMSSendFailed", 1, e.Payout, none} }

func (e SMSSent) apply(m *Merchant, _ Meta) {
	c := m.findPayout(e.Payout).challenge()
	c.Sent, c.SendFailed = true, false
}

// A payout whose code may only go out later does not expire before that.
func (e SMSSendFailed) apply(m *Merchant, _ Meta) {
	p := m.findPayout(e.Payout)
	c := p.challenge()
	c.SendFailed, c.SendError, c.RetryAt = true, e.Why, e.RetryAt
	if p.State == AwaitingSMS && !e.RetryAt.IsZero() {
		m.setDeadline(p, later(p.Deadline, e.RetryAt.Add(m.Adopted.Policy.expireSMS())))
	}
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
