package domain

// SuspendMerchant is the platform's suspension of a merchant. It blocks new payouts and
// submissions like SuspendService, but only ReinstateMerchant lifts it.
type SuspendMerchant struct {
	Why string `json:"why,omitempty"`
}

// ReinstateMerchant lifts the platform's suspension. The service resumes unless the owner has
// also suspended or closed it.
type ReinstateMerchant struct {
	Why string `json:"why,omitempty"`
}

// MerchantSuspended is the result of SuspendMerchant. If the service was open, it follows a
// ServiceSuspended.
type MerchantSuspended struct {
	Why     string `json:"why,omitempty"`
	WasOpen bool   `json:"was_open,omitempty"` // whether the service was open until this suspension
}

// MerchantReinstated is the result of ReinstateMerchant. If the service resumes, a
// ServiceResumed follows.
type MerchantReinstated ReinstateMerchant

// Suspension is the state of the platform's suspension of a merchant.
type Suspension struct {
	Active bool
	Why    string
	Resume bool // the service resumes on reinstatement, because the owner has not stopped it
}

// suspendedByPlatform is the name in a failure of RuleServiceNotOpen during a Suspension.
const suspendedByPlatform = "suspended_by_platform"

func (SuspendMerchant) spec() spec   { return spec{name: "SuspendMerchant", kind: ordinary} }
func (ReinstateMerchant) spec() spec { return spec{name: "ReinstateMerchant", kind: ordinary} }

// decide also suspends the service, so that consumers who follow its state need no further event.
func (c SuspendMerchant) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	switch {
	case m.Suspension.Active:
		return nil, nil
	case m.Service == ServiceIsOpen:
		return []Event{ServiceSuspended(c), MerchantSuspended{Why: c.Why, WasOpen: true}}, nil
	}
	return []Event{MerchantSuspended{Why: c.Why}}, nil
}

func (c ReinstateMerchant) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	switch {
	case !m.Suspension.Active:
		return nil, nil
	case m.Suspension.Resume:
		return []Event{MerchantReinstated(c), ServiceResumed{}}, nil
	}
	return []Event{MerchantReinstated(c)}, nil
}

func (MerchantSuspended) spec() eventSpec  { return eventSpec{"MerchantSuspended", 1, "", none} }
func (MerchantReinstated) spec() eventSpec { return eventSpec{"MerchantReinstated", 1, "", none} }

func (e MerchantSuspended) apply(m *Merchant, _ Meta) {
	m.Suspension = Suspension{Active: true, Why: e.Why, Resume: e.WasOpen}
}

func (e MerchantReinstated) apply(m *Merchant, _ Meta) { m.Suspension = Suspension{} }
