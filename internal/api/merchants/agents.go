package merchants

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
)

// OfAgent is the part of every route below an agent.
type OfAgent struct {
	route.OfMerchant
	Agent string `path:"agent" maxLength:"128" doc:"Agent ID" example:"amy"`
}

type agentChange[B any] struct {
	OfAgent
	route.Keyed
	Body B
}

// agentRoutes are a merchant's agents, their quotas and everybody's phones.
func (s *Handlers) agentRoutes() {
	const path = "/v1/merchants/{merchant}/agents"
	route.Add(s.router, huma.Operation{
		OperationID: "list-agents", Method: http.MethodGet, Path: path, Summary: "List agents and their permissions", Tags: []string{"agents"},
	}, s.listAgents)
	route.Add(s.router, huma.Operation{
		OperationID: "add-agent", Method: http.MethodPost, Path: path, Summary: "Add an agent with no permissions",
		Tags: []string{"agents"}, Errors: route.CommandErrors,
	}, s.addAgent)
	route.Add(s.router, huma.Operation{
		OperationID: "grant-permissions", Method: http.MethodPatch, Path: path + "/{agent}", Summary: "Set an agent's permissions",
		Description: "An agent needs the view, initiate and export permissions to request a payout. With approve it can approve and reject other agents' payouts.", Tags: []string{"agents"}, Errors: route.CommandErrors,
	}, func(ctx context.Context, c *route.Call, in *agentChange[types.AgentPatch]) (*route.Written[types.Changed], error) {
		return s.Change(ctx, c, in.Key, domain.GrantPermissions{Agent: in.Agent, Permissions: in.Body.Permissions})
	})
	route.Add(s.router, huma.Operation{
		OperationID: "remove-agent", Method: http.MethodDelete, Path: path + "/{agent}", Summary: "Remove an agent",
		Tags: []string{"agents"}, Errors: route.CommandErrors, Description: "Also ends the agent's tokens, sessions, invitation and login.",
	}, s.removeAgent)
	route.Add(s.router, huma.Operation{
		OperationID: "change-phone", Method: http.MethodPut, Path: "/v1/merchants/{merchant}/phone",
		Summary: "Change an account's phone number", Tags: []string{"agents"}, Errors: route.CommandErrors,
		Description: "Verification codes are sent to the new number. For the next 24 hours, every payout by this account requires SMS confirmation. " +
			"All tokens and sessions of the account end, including the caller's own.",
	}, s.changePhone)
	s.quotaRoutes()
}

func (s *Handlers) listAgents(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Agents], error) {
	var body types.Agents
	phones := map[string]string{}
	if err := s.View(ctx, c, func(m *domain.Merchant) {
		body.Revision, body.Agents = m.Rev, make([]types.Agent, 0, len(m.Agents))
		for _, a := range m.Agents {
			if a.Removed {
				continue
			}
			out := types.Agent{ID: a.ID, Permissions: slices.Clone(a.Permissions), Quota: "none", PhoneSince: route.OptionalTime(a.PhoneSince)}
			if out.Permissions == nil {
				out.Permissions = []string{}
			}
			if a.Quota != nil {
				out.Quota = "disabled"
				if a.Quota.Enabled {
					out.Quota = "enabled"
				}
			}
			if a.Automated() {
				out.Approver = m.ApproverOf(a).ID
			}
			out.CanPay = domain.PermitsPaying(a.Permissions) && out.Quota == "enabled"
			phones[a.ID] = a.Phone.Pseudonym
			body.Agents = append(body.Agents, out)
		}
	}); err != nil {
		return nil, err
	}
	slices.SortFunc(body.Agents, func(x, y types.Agent) int { return cmp.Compare(x.ID, y.ID) })
	for i := range body.Agents {
		var err error
		if body.Agents[i].Phone, err = s.Privacy.Masked(ctx, c.Merchant, vault.Phone, phones[body.Agents[i].ID]); err != nil {
			return nil, err
		}
	}
	return route.OK(body), nil
}

func (s *Handlers) quotaRoutes() {
	const path = "/v1/merchants/{merchant}/quotas"
	route.Add(s.router, huma.Operation{
		OperationID: "list-quotas", Method: http.MethodGet, Path: path,
		Summary: "List quotas with used and remaining amounts", Tags: []string{"quotas"},
	}, func(ctx context.Context, c *route.Call, in *query.PageInput) (*query.Result[types.Quotas], error) {
		return s.quotas(ctx, c, quota.Filter{Merchant: c.Merchant, Agents: true, Present: true}, in.Paged)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "get-quota", Method: http.MethodGet, Path: path + "/{agent}",
		Summary: "Retrieve an agent's quota and usage", Tags: []string{"quotas"},
	}, func(ctx context.Context, c *route.Call, in *struct {
		OfAgent
		query.Fresh
	},
	) (*query.Result[types.Quota], error) {
		page, err := s.quotas(ctx, c, quota.Filter{Merchant: c.Merchant, Account: in.Agent}, query.Paged{Fresh: in.Fresh, Limit: 1})
		if err != nil {
			return nil, err
		}
		if len(page.Body.Quotas) == 0 {
			return nil, route.NotFound("agent " + in.Agent + " not found")
		}
		return &query.Result[types.Quota]{Position: page.Position, Body: page.Body.Quotas[0]}, nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "set-quota", Method: http.MethodPut, Path: path + "/{agent}",
		Summary: "Set limits of an agent's quota", Tags: []string{"quotas"}, Errors: route.CommandErrors, Description: quotaEditDescription,
	}, s.setQuota)
	route.Add(s.router, huma.Operation{
		OperationID: "change-quota", Method: http.MethodPatch, Path: path + "/{agent}",
		Summary: "Update limits of an agent's quota", Tags: []string{"quotas"}, Errors: route.CommandErrors, Description: quotaEditDescription,
	}, s.changeQuota)
	s.quotaVerb(http.MethodPost, "enable-quota", path+"/{agent}:enable", "Enable an agent's quota", func(agent string) domain.Command { return domain.EnableQuota{Agent: agent} })
	s.quotaVerb(http.MethodPost, "disable-quota", path+"/{agent}:disable", "Disable an agent's quota, keeping its limits", func(agent string) domain.Command { return domain.DisableQuota{Agent: agent} })
	s.quotaVerb(http.MethodDelete, "remove-quota", path+"/{agent}", "Delete an agent's quota", func(agent string) domain.Command { return domain.RemoveQuota{Agent: agent} })
	route.Add(s.router, huma.Operation{
		OperationID: "list-quota-uses", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/quota-uses",
		Summary: "List quota usage by account, day and month", Tags: []string{"quotas"},
	}, query.List(s.Reader, quota.Name, func(ctx context.Context, c *route.Call, in *UsesInput) (projections.Page[quota.Use], error) {
		f := quota.UseFilter{Merchant: c.Merchant, Account: in.Account, Kind: in.Kind, From: in.From, To: in.To}
		f.During(in.Month, in.Day)
		return quota.Uses(ctx, s.Views, f, in.Page())
	}, func(u *quota.Use) types.Used {
		return types.Used{
			Merchant: u.Merchant, Account: u.Account, Period: u.Period, Money: route.Money(u.Amount, u.Currency), Count: u.Count, Limit: query.OptionalMoney(u.LimitAmount, u.Currency),
		}
	}, func(p types.Paging, all []types.Used) types.QuotaUses { return types.QuotaUses{Uses: all, Paging: p} }))
}

func (s *Handlers) quotaVerb(method, id, path, summary string, command func(agent string) domain.Command) {
	route.Add(s.router, huma.Operation{
		OperationID: id, Method: method, Path: path, Summary: summary, Tags: []string{"quotas"}, Errors: route.CommandErrors,
	}, func(ctx context.Context, c *route.Call, in *struct {
		OfAgent
		route.Keyed
	},
	) (*route.Written[types.Changed], error) {
		return s.Change(ctx, c, in.Key, command(in.Agent))
	})
}

func (s *Handlers) quotas(ctx context.Context, c *route.Call, f quota.Filter, p query.Paged) (*query.Result[types.Quotas], error) {
	if err := s.Wait(ctx, p.Fresh, quota.Name); err != nil {
		return nil, err
	}
	page, err := quota.Standings(ctx, s.Views, f, s.Clock.Now(), p.Page())
	if err != nil {
		return nil, err
	}
	out := &query.Result[types.Quotas]{Position: int64(page.AsOf)}
	out.Body.Paging, out.Body.Quotas = query.Paging(page), make([]types.Quota, len(page.Rows))
	for i, st := range page.Rows {
		q := types.Quota{
			Merchant: st.Merchant, Zone: st.Zone, Agent: st.Account.Account, State: st.State, PerPayout: query.OptionalMoney(st.PerPayout, st.Currency),
			DailyAmount: query.OptionalMoney(st.DailyAmount, st.Currency), MonthlyAmount: query.OptionalMoney(st.MonthlyAmount, st.Currency),
			Today: quotaUse(st.Today, st.Currency), ThisMonth: quotaUse(st.ThisMonth, st.Currency),
		}
		q.LastDay = types.Spent{Period: st.Day, Money: route.Money(st.DayAmount, st.Currency), Count: st.DayCount}
		q.LastMonth = types.Spent{Period: st.Month, Money: route.Money(st.MonthAmount, st.Currency), Count: st.MonthCount}
		if st.DailyCount.Valid {
			q.DailyCount = &st.DailyCount.V
		}
		out.Body.Quotas[i] = q
	}
	if !c.FromConsole() {
		return out, nil
	}
	next, err := s.nextPolicy(ctx, c)
	for i := range page.Rows {
		out.Body.Quotas[i].Tighter = tighterLimits(next, &page.Rows[i])
	}
	return out, err
}

func quotaUse(w quota.Window, currency string) types.QuotaUse {
	out := types.QuotaUse{Period: w.Period, Used: route.Money(w.Used, currency), Count: w.Count, ResetsAt: route.OptionalTime(w.ResetsAt)}
	if left, limited := w.Left(); limited {
		m := route.Money(left, currency)
		out.Left = &m
	}
	return out
}

// UsesInput chooses days and months of accounts.
type UsesInput struct {
	query.PageInput
	Account string `query:"account" maxLength:"128"`
	Kind    string `query:"kind" enum:"day,month"`
	From    string `query:"from" maxLength:"10" doc:"First day or month, inclusive" example:"2026-03"`
	To      string `query:"to" maxLength:"10" doc:"Last day or month, inclusive"`
	Month   string `query:"month" pattern:"^[0-9]{4}-[0-9]{2}$" maxLength:"7" doc:"A month and its days. Alternative to from and to" example:"2026-12"`
	Day     string `query:"day" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" doc:"A single day. Alternative to from and to" example:"2026-12-19"`
}
