package domain

// ChangePhone changes an account's phone number. The owner can change any account's
// number.
type ChangePhone struct {
	Account string  `json:"account"` // owner or agent ID
	Phone   Subject `json:"phone"`
}

// PhoneChanged records an account's new phone number. Codes that went to the old number
// are void; new codes go to the new number. The account's SMS exemption is suspended
// (see exempt), because changing the number is a common way to take over a second factor.
type PhoneChanged ChangePhone

func (ChangePhone) spec() spec                     { return spec{name: "ChangePhone", kind: ordinary} }
func (c ChangePhone) person() Subject              { return c.Phone }
func (c ChangePhone) withLookup(s Subject) Command { c.Phone = s; return c }

func (c ChangePhone) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkID("phone", c.Phone.Pseudonym, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := c.Phone.check("phone"); err != nil {
		return nil, err
	}
	if !m.Registered {
		return refuse(c, "", Failure{Rule: RuleMerchantMissing}), nil
	}
	account := &m.Owner
	if c.Account != m.Owner.ID {
		agent, failures := m.agent(c.Account)
		if failures != nil {
			return refuse(c, "", failures...), nil
		}
		account = agent
	}
	if by := m.account(meta.Actor); by != account && by != &m.Owner {
		return refuse(c, "", Failure{Rule: RuleOwnerOnly, Name: meta.Actor.String()}), nil
	}
	if account.Automated() {
		return nil, &Invalid{"account", "is an automated agent, which has no phone"}
	}
	if c.Phone.Is(account.Phone.Pseudonym) {
		return nil, nil
	}
	return []Event{PhoneChanged(c)}, nil
}

func (PhoneChanged) spec() eventSpec   { return eventSpec{"PhoneChanged", 1, "", none} }
func (e PhoneChanged) person() Subject { return e.Phone }

func (e PhoneChanged) apply(m *Merchant, meta Meta) {
	a := &m.Owner
	if e.Account != m.Owner.ID {
		a = m.Agents[e.Account]
	}
	a.Phone, a.PhoneSince = e.Phone, meta.EffectiveAt
	a.endCovers()
}

// CodePhoneChanged reports whether the payout's code is void because its Confirmer's phone has
// changed since it was issued, even if it was changed back.
func (m *Merchant) CodePhoneChanged(p *Payout) bool {
	a, c := m.confirmer(p), p.Challenge
	return p.State == AwaitingSMS && (!a.Phone.Is(c.Phone) || c.IssuedAt.Before(a.PhoneSince))
}
