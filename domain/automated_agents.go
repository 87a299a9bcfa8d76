package domain

import (
	"cmp"
	"slices"
)

// EntryAutomated is the entry point of every request by an automated agent, whatever the request
// says. Nobody else can use it.
const EntryAutomated = "automated"

// maxAutomatedAgents limits a merchant's active ones: each has a key in a list that all merchants share.
const maxAutomatedAgents = 20

// AddAutomatedAgent adds an agent that is a program, with its quota and without a phone. An ID that
// a person has had is never given to a program, nor the reverse.
type AddAutomatedAgent struct {
	Agent string `json:"agent"`
	// Approver is the ID of the owner or supervisor who approves and confirms what the agent cannot
	// pay on its own. It defaults to the owner.
	Approver      string `json:"approver,omitempty"`
	PerPayout     *Money `json:"per_payout,omitempty"`
	DailyAmount   *Money `json:"daily_amount,omitempty"`
	DailyCount    int    `json:"daily_count,omitempty"`
	MonthlyAmount *Money `json:"monthly_amount,omitempty"`
}

// AgentAutomated records that the agent that was just added is a program.
type AgentAutomated struct {
	Agent    string `json:"agent"`
	Approver string `json:"approver"` // ID of the owner or supervisor who approves and confirms for it
}

func (AddAutomatedAgent) spec() spec { return spec{name: "AddAutomatedAgent", kind: ordinary} }

func (c AddAutomatedAgent) decide(m *Merchant, meta Meta) ([]Event, error) {
	quota := SetQuota{Agent: c.Agent, PerPayout: c.PerPayout, DailyAmount: c.DailyAmount, DailyCount: c.DailyCount, MonthlyAmount: c.MonthlyAmount}
	if err := cmp.Or(checkID("agent", c.Agent, MaxIDBytes), quota.checkCumulative(), quota.check(m.Profile.Currency)); err != nil {
		return nil, err
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	old, approver := m.Agents[c.Agent], cmp.Or(c.Approver, m.Owner.ID)
	switch {
	case c.Agent == m.Owner.ID || old != nil && (!old.Removed || !old.Automated()):
		return refuse(c, "", Failure{Rule: RuleAgentExists, Name: c.Agent}), nil
	case approver != m.Owner.ID && !m.Agents[approver].supervises():
		return nil, &Invalid{"approver", "must be the owner, or an agent with the view and approve permissions"}
	case old == nil && len(m.Agents) >= MaxAgents:
		return nil, tooManyAgents()
	case m.automatedAgents() >= maxAutomatedAgents:
		return nil, &Invalid{"agent", "exceeds the limit of " + itoa(maxAutomatedAgents) + " automated agents per merchant"}
	}
	return []Event{
		AgentAdded{Agent: Operator{ID: c.Agent}},
		AgentAutomated{Agent: c.Agent, Approver: approver},
		PermissionsGranted{Agent: c.Agent, Permissions: slices.Clone(allPermissions[:])},
		QuotaSet(quota),
	}, nil
}

// checkCumulative requires a limit that repeating a request cannot get around.
func (c SetQuota) checkCumulative() error {
	if c.DailyAmount == nil && c.MonthlyAmount == nil {
		return &Invalid{"quota", "of an automated agent must have a daily or monthly amount"}
	}
	return nil
}

func (m *Merchant) automatedAgents() (n int) {
	for _, a := range m.Agents {
		if a.Automated() && !a.Removed {
			n++
		}
	}
	return n
}

func (AgentAutomated) spec() eventSpec { return eventSpec{"AgentAutomated", 1, "", none} }

func (e AgentAutomated) apply(m *Merchant, meta Meta) {
	a := m.Agents[e.Agent]
	a.Approver, a.KeyHolder = e.Approver, individual(meta.Person)
}

// Automated reports whether the account is a program's. It is false for nil.
func (a *Account) Automated() bool { return a != nil && a.Approver != "" }

func (a *Account) supervises() bool {
	return a != nil && a.holds(PermissionView) && a.holds(PermissionApprove)
}

// ApproverOf returns who approves for an automated agent: the person whom the owner named, or the
// owner once that person is no longer a supervisor.
func (m *Merchant) ApproverOf(agent *Account) Actor {
	if m.Agents[agent.Approver].supervises() {
		return Actor{RoleAgent, agent.Approver}
	}
	return Actor{RoleOwner, m.Owner.ID}
}

// Confirmer returns whose phone receives the payout's codes: its requester's, or for an automated
// agent its approver's.
func (m *Merchant) Confirmer(p *Payout) Actor {
	switch requester := m.spender(p.By); {
	case !requester.Automated():
		return p.By
	case p.clearance().OwnerConfirms:
		return Actor{RoleOwner, m.Owner.ID}
	default:
		return m.ApproverOf(requester)
	}
}

func (m *Merchant) confirmer(p *Payout) *Account { return m.spender(m.Confirmer(p)) }

// ownerConfirms reports whether an approval by this actor sends the code to the owner, who can
// always act in place of an automated agent's approver.
func (m *Merchant) ownerConfirms(p *Payout, approver Actor) bool {
	return approver.Role == RoleOwner && m.spender(p.By).Automated()
}

// checkAutomated: an automated agent cannot name the account to pay, and cannot override the
// duplicate check.
func checkAutomated(r *request) {
	if !r.appliesIf(r.account.Automated()) {
		return
	}
	if r.terms.Payee != "" || r.terms.NewAccount == AccountConfirmed {
		r.fail(Failure{Rule: RuleAutomationForbidden, Name: "payee"})
	}
	if r.terms.Earlier != "" || r.terms.AdditionalTo != nil {
		r.fail(Failure{Rule: RuleAutomationForbidden, Name: "earlier"})
	}
}

// checkUnattended: an automated agent needs a person for whatever is not exempt from SMS, counting
// all payouts of the order, for any payout on an order on which one was rejected, and to replace a
// payout with a smaller one.
func checkUnattended(r *request) {
	switch {
	case !r.appliesIf(r.account.Automated()):
	case !r.exempt() || r.reviewSuffices() || r.earlier+r.terms.Money.Minor > min(r.m.Exemption.Minor, r.policy.SMSExemptMax.Minor):
		r.fail(Failure{Rule: RulePersonRequired})
	case r.order != nil && r.order.Declined:
		r.fail(Failure{Rule: RulePersonRequired, Name: "rejected"})
	case r.settlesForLess():
		r.fail(Failure{Rule: RulePersonRequired})
	}
}

// settlesForLess reports whether a request replaces a larger payout or promise, whose rest is then never paid.
func (r *request) settlesForLess() bool {
	if r.terms.Replaces == "" {
		return false
	}
	passedThen := r.recorded != nil && !hasRule(*r.recorded, RulePersonRequired) // releases up to 0.6.0 did not ask
	replaced := r.m.findPayout(r.terms.Replaces)
	return !passedThen && replaced != nil && r.terms.Money.Minor < max(replaced.Money.Minor, r.m.PromiseOf(replaced).amount().Minor)
}
