package client

import (
	"context"
	"iter"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// Agents are the merchant's agents and what they may do, by id.
func (m Merchant) Agents(ctx context.Context, opts ...Option) (types.Agents, error) {
	return ask[types.Agents](ctx, m.c, m.call("list agents", http.MethodGet, opts, fixed("/agents")))
}

// AddAgent adds an agent, which can do nothing yet.
func (m Merchant) AddAgent(ctx context.Context, agent types.Operator, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("add agent", http.MethodPost, opts, fixed("/agents")).json(agent))
}

// AddAutomatedAgent adds an agent that is a program. Its key is returned only once. RemoveAgent stops it.
func (m Merchant) AddAutomatedAgent(ctx context.Context, agent types.AutomatedAgent, opts ...Option) (types.AutomatedAgentKey, error) {
	return ask[types.AutomatedAgentKey](ctx, m.c, m.call("add automated agent", http.MethodPost, opts, fixed("/automated-agents")).json(agent).atMostOnce())
}

// GrantPermissions sets all that an agent may do: it needs view, initiate and export
// before it can ask for a payout.
func (m Merchant) GrantPermissions(ctx context.Context, agent string, permissions []string, opts ...Option) (Answer[types.Changed], error) {
	if permissions == nil {
		permissions = []string{} // none, and not none said
	}
	return give[types.Changed](ctx, m.c, m.agent("grant permissions", http.MethodPatch, "/agents", agent, opts).
		json(types.AgentPatch{Permissions: permissions}))
}

// RemoveAgent ends an agent's access.
func (m Merchant) RemoveAgent(ctx context.Context, agent string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.agent("remove agent", http.MethodDelete, "/agents", agent, opts))
}

// agent is a call about an agent, or about its quota.
func (m Merchant) agent(operation, method, of, agent string, opts []Option, verb ...part) *call {
	return m.call(operation, method, opts, append([]part{fixed(of), named("the agent", agent)}, verb...)...)
}

// ChangePhone gives an account another phone, the caller's own if none is named. For a
// while no payout of that account goes without an SMS.
func (m Merchant) ChangePhone(ctx context.Context, phone types.Phone, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("change phone", http.MethodPut, opts, fixed("/phone")).json(phone))
}

// Quotas lists agents' quotas with what is used and left.
func (m Merchant) Quotas(ctx context.Context, opts ...Option) iter.Seq2[types.Quota, error] {
	return pages(ctx, func(ctx context.Context, p Page) ([]types.Quota, string, error) {
		out, err := m.QuotasPage(ctx, p, opts...)
		return out.Quotas, out.Next, err
	})
}

// QuotasPage is one page of Quotas.
func (m Merchant) QuotasPage(ctx context.Context, p Page, opts ...Option) (types.Quotas, error) {
	return ask[types.Quotas](ctx, m.c, m.page("list quotas", p, opts, fixed("/quotas")))
}

// Quota is an agent's quota with what is used and left.
func (m Merchant) Quota(ctx context.Context, agent string, opts ...Option) (types.Quota, error) {
	return ask[types.Quota](ctx, m.c, m.agent("get quota", http.MethodGet, "/quotas", agent, opts))
}

// SetQuota sets limits of an agent's quota. A limit that is left out stays, and so does a
// disabled quota: ChangeQuota lifts a limit, and EnableQuota enables.
func (m Merchant) SetQuota(ctx context.Context, agent string, quota types.QuotaPut, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.agent("set quota", http.MethodPut, "/quotas", agent, opts).json(quota))
}

// ChangeQuota sets or lifts the limits that are named. The others stay, and so does the quota's state.
func (m Merchant) ChangeQuota(ctx context.Context, agent string, patch types.QuotaPatch, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.agent("change quota", http.MethodPatch, "/quotas", agent, opts).json(patch))
}

// EnableQuota lets an agent pay again.
func (m Merchant) EnableQuota(ctx context.Context, agent string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.agent("enable quota", http.MethodPost, "/quotas", agent, opts, fixed(":enable")))
}

// DisableQuota stops an agent from paying; the limits stay.
func (m Merchant) DisableQuota(ctx context.Context, agent string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.agent("disable quota", http.MethodPost, "/quotas", agent, opts, fixed(":disable")))
}

// RemoveQuota deletes an agent's quota.
func (m Merchant) RemoveQuota(ctx context.Context, agent string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.agent("remove quota", http.MethodDelete, "/quotas", agent, opts))
}
