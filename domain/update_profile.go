package domain

// UpdateMerchantProfile replaces a merchant's profile. The currency cannot change, because
// the wallet, quotas and all past payouts use it.
type UpdateMerchantProfile struct {
	Profile
}

// MerchantProfileChanged records a merchant's new profile. A profile that makes the
// merchant ineligible stops every payout that is not yet submitted.
type MerchantProfileChanged struct {
	Profile
}

func (UpdateMerchantProfile) spec() spec                      { return spec{name: "UpdateMerchantProfile", kind: ordinary} }
func (UpdateMerchantProfile) withLookup(Subject) Command      { return UpdateMerchantProfile{} }
func (c UpdateMerchantProfile) profile() Profile              { return c.Profile }
func (c UpdateMerchantProfile) withProfile(p Profile) Command { c.Profile = p; return c }

func (c UpdateMerchantProfile) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.Profile.check(); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if c.Currency != m.Profile.Currency {
		return nil, &Invalid{"currency", "is " + string(m.Profile.Currency) + " for this merchant and cannot be changed"}
	}
	if c.Profile == m.Profile {
		return nil, nil
	}
	return []Event{MerchantProfileChanged(c)}, nil
}

func (MerchantProfileChanged) spec() eventSpec {
	return eventSpec{"MerchantProfileChanged", 1, "", none}
}

func (e MerchantProfileChanged) apply(m *Merchant, _ Meta) { m.Profile = e.Profile }
