package domain

// RaiseFinding records an auditor's finding on a merchant's books for investigation.
// CloseFinding records the conclusion.
type RaiseFinding struct {
	Finding string `json:"finding"` // finding ID, chosen by the auditor
	About   string `json:"about"`   // subject: a payout number, an order number, "wallet", …
	Why     string `json:"why"`
}

// CloseFinding closes a finding.
type CloseFinding struct {
	Finding string `json:"finding"`
	Why     string `json:"why"`
}

// Results of the two commands.
type (
	FindingRaised RaiseFinding
	FindingClosed CloseFinding
)

// Finding is one that is open.
type Finding struct {
	About, Why string
}

// maxFindings bounds the open findings of a merchant, which stay in memory.
const maxFindings = 1_000

func (RaiseFinding) spec() spec { return spec{name: "RaiseFinding", kind: ordinary} }
func (CloseFinding) spec() spec { return spec{name: "CloseFinding", kind: ordinary} }

func (c RaiseFinding) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkID("finding", c.Finding, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkID("about", c.About, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RoleAuditor); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if _, open := m.Findings[c.Finding]; open {
		return nil, nil
	}
	if len(m.Findings) >= maxFindings {
		return nil, &Invalid{"finding", "exceeds the limit of " + itoa(maxFindings) + " open findings; close one first"}
	}
	return []Event{FindingRaised(c)}, nil
}

func (c CloseFinding) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RoleAuditor); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if _, open := m.Findings[c.Finding]; !open {
		return refuse(c, "", Failure{Rule: RuleFindingMissing, Name: c.Finding}), nil
	}
	return []Event{FindingClosed(c)}, nil
}

func (FindingRaised) spec() eventSpec { return eventSpec{"FindingRaised", 1, "", none} }
func (FindingClosed) spec() eventSpec { return eventSpec{"FindingClosed", 1, "", none} }

func (e FindingRaised) apply(m *Merchant, _ Meta) {
	if m.Findings == nil {
		m.Findings = map[string]Finding{}
	}
	m.Findings[e.Finding] = Finding{e.About, e.Why}
}

func (e FindingClosed) apply(m *Merchant, _ Meta) { delete(m.Findings, e.Finding) }
