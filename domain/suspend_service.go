package domain

// SuspendService blocks new payouts and submissions until ResumeService.
type SuspendService struct {
	Why string `json:"why,omitempty"`
}

// ResumeService reverses SuspendService. Held-back payouts resume.
type ResumeService struct{}

// ServiceSuspended is the result of SuspendService, or of SuspendMerchant on an open service.
type ServiceSuspended SuspendService

// ServiceResumed is the result of ResumeService or ReinstateMerchant.
type ServiceResumed ResumeService

func (SuspendService) spec() spec { return spec{name: "SuspendService", kind: ordinary} }
func (ResumeService) spec() spec  { return spec{name: "ResumeService", kind: ordinary} }

func (c SuspendService) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	switch m.Service {
	case ServiceIsOpen:
		return []Event{ServiceSuspended(c)}, nil
	case ServiceIsSuspended:
		if m.Suspension.Resume { // recorded, so that the service stays suspended on reinstatement
			return []Event{ServiceSuspended(c)}, nil
		}
		return nil, nil
	}
	return refuse(c, "", m.serviceNotOpen()), nil
}

func (c ResumeService) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	switch {
	case m.Service == ServiceIsSuspended && !m.Suspension.Active:
		return []Event{ServiceResumed(c)}, nil
	case m.Service == ServiceIsOpen:
		return nil, nil
	}
	return refuse(c, "", m.serviceNotOpen()), nil
}

func (m *Merchant) serviceNotOpen() Failure {
	if m.Suspension.Active {
		return Failure{Rule: RuleServiceNotOpen, Name: suspendedByPlatform}
	}
	return Failure{Rule: RuleServiceNotOpen, Name: string(m.Service)}
}

func (ServiceSuspended) spec() eventSpec { return eventSpec{"ServiceSuspended", 1, "", none} }
func (ServiceResumed) spec() eventSpec   { return eventSpec{"ServiceResumed", 1, "", none} }

func (e ServiceSuspended) apply(m *Merchant, _ Meta) {
	m.Service, m.Suspension.Resume = ServiceIsSuspended, false
}

func (e ServiceResumed) apply(m *Merchant, _ Meta) { m.Service = ServiceIsOpen }
