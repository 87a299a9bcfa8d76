package domain

// InviteMerchant allows a merchant to open the service during a staged rollout (灰度).
type InviteMerchant struct {
	Why string `json:"why,omitempty"`
}

// MerchantInvited is the result of InviteMerchant.
type MerchantInvited InviteMerchant

func (InviteMerchant) spec() spec { return spec{name: "InviteMerchant", kind: ordinary} }

func (c InviteMerchant) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if m.Invited {
		return nil, nil
	}
	return []Event{MerchantInvited(c)}, nil
}

func (MerchantInvited) spec() eventSpec { return eventSpec{"MerchantInvited", 1, "", none} }

func (e MerchantInvited) apply(m *Merchant, _ Meta) { m.Invited = true }
