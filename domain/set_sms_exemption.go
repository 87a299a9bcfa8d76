package domain

// SetSMSExemption sets the amount up to which payouts skip SMS confirmation (小額免密); zero
// disables the exemption. Only the owner can set it, up to the policy's sms_exempt_max.
type SetSMSExemption struct {
	Max Money `json:"max"`
	// TypedAccounts extends the exemption to agents' payouts that are reviewed afterwards, under the
	// policy's payee_review_max.
	TypedAccounts bool `json:"typed_accounts,omitempty"`
}

// SMSExemptionSet is the result of SetSMSExemption.
type SMSExemptionSet SetSMSExemption

func (SetSMSExemption) spec() spec { return spec{name: "SetSMSExemption", kind: underPolicy} }

func (c SetSMSExemption) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkMoney("max", c.Max, m.Profile.Currency); err != nil {
		return nil, err
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	limit := Money{0, m.Profile.Currency} // a policy that names no limit allows no exemption
	if p := m.Adopted.Policy.SMSExemptMax; p != nil {
		limit = *p
	}
	if c.Max.Minor > limit.Minor {
		return refuse(c, "", Failure{
			Rule: RuleLimitAbovePolicy, Name: "sms_exempt_max", Unit: string(limit.Currency),
			Limit: limit.Amount(), Asked: c.Max.Amount(),
		}), nil
	}
	c.TypedAccounts = c.TypedAccounts && c.Max.Minor > 0
	if c.Max.Minor == m.Exemption.Minor && c.TypedAccounts == m.ExemptsTyped {
		return nil, nil
	}
	return []Event{SMSExemptionSet(c)}, nil
}

func (SMSExemptionSet) spec() eventSpec { return eventSpec{"SMSExemptionSet", 1, "", none} }

func (e SMSExemptionSet) apply(m *Merchant, _ Meta) {
	m.Exemption = e.Max
	m.ExemptsTyped = e.TypedAccounts
}
