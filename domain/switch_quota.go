package domain

import "slices"

// EnableQuota enables an agent's quota with its existing limits.
type EnableQuota struct {
	Agent string `json:"agent"`
}

// DisableQuota stops an agent from making payouts and keeps the limits.
type DisableQuota struct {
	Agent string `json:"agent"`
}

// RemoveQuota deletes an agent's quota. An agent without a quota cannot make payouts. Deleting a disabled
// quota also withdraws the approve permission, because a supervisor needs no quota to approve.
type RemoveQuota struct {
	Agent string `json:"agent"`
}

// Results of the three commands.
type (
	QuotaEnabled  EnableQuota
	QuotaDisabled DisableQuota
	QuotaRemoved  RemoveQuota
)

func (EnableQuota) spec() spec  { return spec{name: "EnableQuota", kind: ordinary} }
func (DisableQuota) spec() spec { return spec{name: "DisableQuota", kind: ordinary} }
func (RemoveQuota) spec() spec  { return spec{name: "RemoveQuota", kind: ordinary} }

func (c EnableQuota) decide(m *Merchant, meta Meta) ([]Event, error) {
	q, failures := m.quotaOf(c.Agent, meta)
	switch {
	case failures != nil:
		return refuse(c, "", failures...), nil
	case q == nil:
		return refuse(c, "", Failure{Rule: RuleQuotaMissing, Name: c.Agent}), nil
	case q.Enabled:
		return nil, nil
	}
	return []Event{QuotaEnabled(c)}, nil
}

func (c DisableQuota) decide(m *Merchant, meta Meta) ([]Event, error) {
	q, failures := m.quotaOf(c.Agent, meta)
	switch {
	case failures != nil:
		return refuse(c, "", failures...), nil
	case q == nil:
		return refuse(c, "", Failure{Rule: RuleQuotaMissing, Name: c.Agent}), nil
	case !q.Enabled:
		return nil, nil
	}
	return []Event{QuotaDisabled(c)}, nil
}

func (c RemoveQuota) decide(m *Merchant, meta Meta) ([]Event, error) {
	q, failures := m.quotaOf(c.Agent, meta)
	switch {
	case failures != nil:
		return refuse(c, "", failures...), nil
	case q == nil:
		return nil, nil
	}
	if a := m.Agents[c.Agent]; !q.Enabled && a.holds(PermissionApprove) {
		rest := slices.DeleteFunc(slices.Clone(a.Permissions), func(p string) bool { return p == PermissionApprove })
		return []Event{PermissionsGranted{Agent: c.Agent, Permissions: rest}, QuotaRemoved(c)}, nil
	}
	return []Event{QuotaRemoved(c)}, nil
}

// quotaOf is the agent's quota, nil for none, or why the owner's command is refused.
func (m *Merchant) quotaOf(agent string, meta Meta) (*Quota, []Failure) {
	if failures := m.ownerOnly(meta); failures != nil {
		return nil, failures
	}
	a, failures := m.agent(agent)
	if failures != nil {
		return nil, failures
	}
	return a.Quota, nil
}

func (QuotaEnabled) spec() eventSpec  { return eventSpec{"QuotaEnabled", 1, "", none} }
func (QuotaDisabled) spec() eventSpec { return eventSpec{"QuotaDisabled", 1, "", none} }
func (QuotaRemoved) spec() eventSpec  { return eventSpec{"QuotaRemoved", 1, "", none} }

func (e QuotaEnabled) apply(m *Merchant, _ Meta)  { m.switchQuota(e.Agent, true) }
func (e QuotaDisabled) apply(m *Merchant, _ Meta) { m.switchQuota(e.Agent, false) }
func (e QuotaRemoved) apply(m *Merchant, _ Meta)  { m.Agents[e.Agent].Quota = nil }

func (m *Merchant) switchQuota(agent string, on bool) {
	q := *m.Agents[agent].Quota
	q.Enabled = on
	m.Agents[agent].Quota = &q
}
