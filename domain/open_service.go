package domain

// OpenService opens the payout service (開通). The owner accepts the version of the
// agreement (協議) that was shown.
type OpenService struct {
	Agreement string `json:"agreement"`
	TextHash  string `json:"text_hash,omitempty"` // hexadecimal SHA-256 of the agreement text that was shown
}

// AgreementAccepted records the accepted version. Its metadata has the actor and the time.
type AgreementAccepted struct {
	Version  string `json:"version"`
	TextHash string `json:"text_hash,omitempty"` // hexadecimal SHA-256 of the agreement text that was shown
}

// ServiceOpened records that payouts can be requested.
type ServiceOpened struct{}

func (OpenService) spec() spec { return spec{name: "OpenService", kind: underPolicy} }

// decide: an open service whose owner accepts a newer agreement stays open. One
// that was closed can be opened again; a suspended one is resumed instead.
func (c OpenService) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkOptionalID("agreement", c.Agreement, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkOptionalID("text_hash", c.TextHash, MaxReferenceBytes); err != nil {
		return nil, err
	}
	r := m.request(&meta, nil)
	r.evaluate(atOpening)
	if !m.Registered {
		return refuse(c, "", r.failures...), nil
	}
	if m.Adopted.Version == 0 {
		return nil, &Invalid{"policy", "no policy is in force: publish the policy named in the merchant's profile"}
	}
	// Every merchant ticks an agreement, in the version that the policy demands.
	if v := r.policy.AgreementVersion; c.Agreement == "" || v != "" && c.Agreement != v {
		r.fail(Failure{Rule: RuleAgreementRequired, Name: v})
	}
	if m.Service == ServiceIsSuspended || m.Suspension.Active {
		r.fail(m.serviceNotOpen())
	}
	if r.account != &m.Owner {
		r.fail(Failure{Rule: RuleOwnerOnly, Name: meta.Actor.String()})
	}
	if len(r.failures) > 0 {
		return refuse(c, "", r.failures...), nil
	}
	var events []Event
	if m.Agreement.Version != c.Agreement || m.Service == ServiceIsClosed {
		events = append(events, AgreementAccepted{Version: c.Agreement, TextHash: c.TextHash})
	}
	if m.Service != ServiceIsOpen {
		events = append(events, ServiceOpened{})
	}
	return events, nil
}

func (AgreementAccepted) spec() eventSpec { return eventSpec{"AgreementAccepted", 1, "", none} }
func (ServiceOpened) spec() eventSpec     { return eventSpec{"ServiceOpened", 1, "", none} }

func (e AgreementAccepted) apply(m *Merchant, meta Meta) {
	m.Agreement = Agreement{Version: e.Version, By: meta.Actor, At: meta.EffectiveAt}
}

func (e ServiceOpened) apply(m *Merchant, _ Meta) { m.Service = ServiceIsOpen }
