package domain

import "strings"

// RegisterMerchant registers a merchant and its owner account.
type RegisterMerchant struct {
	Profile
	Owner Operator `json:"owner"`
	// OrUpdate replaces the profile of a merchant that is registered with this owner. The phone stays, because
	// the owner may have changed it since.
	OrUpdate bool `json:"-"`
}

// Operator is an account and the phone that receives its verification codes.
type Operator struct {
	ID    string  `json:"id"`
	Phone Subject `json:"phone"`
}

// MerchantRegistered is the first event in a merchant's stream.
type MerchantRegistered struct {
	Merchant string `json:"merchant"`
	Profile
	Owner Operator `json:"owner"`
}

func (RegisterMerchant) spec() spec {
	return spec{name: "RegisterMerchant", kind: ordinary, opensStream: true}
}

func (c RegisterMerchant) person() Subject               { return c.Owner.Phone }
func (c RegisterMerchant) withLookup(s Subject) Command  { c.Owner.Phone = s; return c }
func (c RegisterMerchant) profile() Profile              { return c.Profile }
func (c RegisterMerchant) withProfile(p Profile) Command { c.Profile = p; return c }

func (c RegisterMerchant) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	if meta.Actor.Role != RolePlatform {
		return refuse(c, "", Failure{Rule: RuleRoleForbidden, Name: meta.Actor.String()}), nil
	}
	if m.Registered {
		if c.OrUpdate && m.Owner.ID == c.Owner.ID {
			return UpdateMerchantProfile{c.Profile}.decide(m, meta)
		}
		if m.Profile == c.Profile && m.Owner.ID == c.Owner.ID && c.Owner.Phone.Is(m.Owner.Phone.Pseudonym) {
			return nil, nil
		}
		return refuse(c, "", Failure{Rule: RuleMerchantExists, Name: m.ID}), nil
	}
	if m.ID != strings.TrimSpace(m.ID) { // pasted with a blank it would be another merchant, with a wallet of its own
		return nil, &Invalid{"merchant", "must not start or end with whitespace"}
	}
	return []Event{MerchantRegistered{Merchant: m.ID, Profile: c.Profile, Owner: c.Owner}}, nil
}

func (c RegisterMerchant) check() error {
	if err := c.Owner.check("owner"); err != nil {
		return err
	}
	return c.Profile.check()
}

func (o Operator) check(field string) error {
	if err := checkID(field+".id", o.ID, MaxIDBytes); err != nil {
		return err
	}
	return o.Phone.check(field + ".phone")
}

// check does not load the zone, which would be I/O: that it exists is checked at
// the edge, which resolves it for Meta.
func (p Profile) check() error {
	if _, ok := p.Currency.Scale(); !ok {
		return &Invalid{"currency", "is not an ISO 4217 code, such as CNY"}
	}
	if err := checkID("zone", p.Zone, MaxReferenceBytes); err != nil {
		return err
	}
	for _, f := range [...]struct{ field, value string }{
		{"name", p.Name}, {"mode", p.Mode}, {"entity_type", p.EntityType}, {"policy", p.Policy},
	} {
		if err := checkOptionalID(f.field, f.value, MaxReferenceBytes); err != nil {
			return err
		}
	}
	return nil
}

func (MerchantRegistered) spec() eventSpec   { return eventSpec{"MerchantRegistered", 1, "", none} }
func (e MerchantRegistered) person() Subject { return e.Owner.Phone }

func (e MerchantRegistered) apply(m *Merchant, _ Meta) {
	m.Registered = true
	m.Profile = e.Profile
	m.Owner = Account{ID: e.Owner.ID, Phone: e.Owner.Phone}
}
