package domain

import (
	"slices"
	"strconv"
)

// AddAgent adds a sub-account (子賬號) with no permissions. If it gives a removed agent's ID to
// someone with another phone, that agent's unconfirmed payouts are cancelled.
type AddAgent struct {
	Agent Operator `json:"agent"`
}

// AgentAdded is the result of AddAgent.
type AgentAdded AddAgent

// GrantPermissions replaces an agent's permissions.
type GrantPermissions struct {
	Agent       string   `json:"agent"`
	Permissions []string `json:"permissions"`
}

// PermissionsGranted is the result of GrantPermissions.
type PermissionsGranted GrantPermissions

// RemoveAgent revokes an agent's access. Its unconfirmed payouts can then only be
// cancelled; those of an automated agent are cancelled with it. Unclaimed links that the agent
// has seen are replaced.
type RemoveAgent struct {
	Agent string `json:"agent"`
}

// AgentRemoved records that an agent's access was revoked. The agent's quota usage is
// kept.
type AgentRemoved RemoveAgent

func (AddAgent) spec() spec                     { return spec{name: "AddAgent", kind: ordinary} }
func (c AddAgent) person() Subject              { return c.Agent.Phone }
func (c AddAgent) withLookup(s Subject) Command { c.Agent.Phone = s; return c }
func (GrantPermissions) spec() spec             { return spec{name: "GrantPermissions", kind: ordinary} }
func (RemoveAgent) spec() spec                  { return spec{name: "RemoveAgent", kind: ordinary} }

func (c AddAgent) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.Agent.check("agent"); err != nil {
		return nil, err
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	old := m.Agents[c.Agent.ID]
	if c.Agent.ID == m.Owner.ID || old != nil && !old.Removed || old.Automated() {
		return refuse(c, "", Failure{Rule: RuleAgentExists, Name: c.Agent.ID}), nil
	}
	if old == nil && len(m.Agents) >= MaxAgents {
		return nil, tooManyAgents()
	}
	var events []Event
	if old != nil && !c.Agent.Phone.Is(old.Phone.Pseudonym) {
		events = m.cancelUnconfirmed(whyAgentRemoved, old)
	}
	if len(events) > maxCloseCancels {
		return nil, &Invalid{"agent", "has more than " + itoa(maxCloseCancels) + " unconfirmed payouts from before its removal; cancel them or choose another ID"}
	}
	return append(events, AgentAdded(c)), nil
}

func tooManyAgents() error {
	return &Invalid{"agent", "exceeds the limit of " + itoa(MaxAgents) + " agents per merchant, including removed ones"}
}

const whyAgentRemoved = "agent removed"

// cancelUnconfirmed cancels the accounts' payouts that are not authorized yet. Otherwise a successor
// could confirm what was requested before the removal.
func (m *Merchant) cancelUnconfirmed(why string, accounts ...*Account) (events []Event) {
	for _, p := range inOrderOfRequest(m.openPayouts()) {
		if p.isAhead() && p.State != Authorized && !p.claimed() && slices.Contains(accounts, m.spender(p.By)) {
			events = append(events, PayoutCancelled{Payout: p.No, Money: p.Money, Why: why, Automatic: true})
		}
	}
	return events
}

func (c GrantPermissions) decide(m *Merchant, meta Meta) ([]Event, error) {
	for i, p := range c.Permissions {
		if !slices.Contains(allPermissions[:], p) && p != PermissionApprove {
			return nil, &Invalid{"permissions", strconv.Quote(p) + " is not a permission; use view, initiate, export or approve"}
		}
		if slices.Contains(c.Permissions[:i], p) {
			return nil, &Invalid{"permissions", p + " is listed twice"}
		}
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	a, failures := m.agent(c.Agent)
	if failures != nil {
		return refuse(c, "", failures...), nil
	}
	if slices.Equal(a.Permissions, c.Permissions) {
		return nil, nil
	}
	if a.Automated() {
		return nil, &Invalid{"permissions", "of an automated agent cannot be changed; disable its quota or remove it"}
	}
	return []Event{PermissionsGranted(c)}, nil
}

func (c RemoveAgent) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	switch a := m.Agents[c.Agent]; {
	case a == nil:
		return refuse(c, "", Failure{Rule: RuleAgentMissing, Name: c.Agent}), nil
	case a.Removed:
		return nil, nil
	case a.Automated(): // stopping it must not fail, so what does not fit into one write is left to expire
		cancelled := m.cancelUnconfirmed(whyAgentRemoved, a)
		return append(cancelled[:min(len(cancelled), maxCloseCancels)], AgentRemoved(c)), nil
	}
	return append(m.replaceSeenLinks(whyAgentRemoved, Actor{RoleAgent, c.Agent}), AgentRemoved(c)), nil
}

func (AgentAdded) spec() eventSpec         { return eventSpec{"AgentAdded", 1, "", none} }
func (e AgentAdded) person() Subject       { return e.Agent.Phone }
func (PermissionsGranted) spec() eventSpec { return eventSpec{"PermissionsGranted", 1, "", none} }
func (AgentRemoved) spec() eventSpec       { return eventSpec{"AgentRemoved", 1, "", none} }

// An agent that comes back under the same id starts without permissions and
// quota, but with what it used; another phone is a change of phone.
func (e AgentAdded) apply(m *Merchant, meta Meta) {
	if m.Agents == nil {
		m.Agents = map[string]*Account{}
	}
	a := m.Agents[e.Agent.ID]
	if a == nil {
		a = &Account{ID: e.Agent.ID}
		m.Agents[a.ID] = a
	} else if !e.Agent.Phone.Is(a.Phone.Pseudonym) {
		a.PhoneSince = meta.EffectiveAt
	}
	a.Phone, a.Removed = e.Agent.Phone, false
}

func (e PermissionsGranted) apply(m *Merchant, _ Meta) {
	a := m.Agents[e.Agent]
	if slices.ContainsFunc(a.Permissions, func(p string) bool { return !slices.Contains(e.Permissions, p) }) {
		a.endCovers()
	}
	a.Permissions = e.Permissions
}

func (e AgentRemoved) apply(m *Merchant, _ Meta) {
	a := m.Agents[e.Agent]
	a.Removed, a.Permissions, a.Quota = true, nil, nil
	a.endCovers()
}
