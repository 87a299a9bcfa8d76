package api

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/vault"
)

// OfAgent is the part of every route below an agent.
type OfAgent struct {
	OfMerchant
	Agent string `path:"agent" maxLength:"128" doc:"Agent ID" example:"amy"`
}

// agentRoutes are a merchant's agents, their quotas and everybody's phones.
func (s *Server) agentRoutes() {
	const path = "/v1/merchants/{merchant}/agents"
	register(s, huma.Operation{
		OperationID: "list-agents", Method: http.MethodGet, Path: path, Summary: "List agents and their permissions", Tags: []string{"agents"},
	}, s.listAgents)
	register(s, huma.Operation{
		OperationID: "add-agent", Method: http.MethodPost, Path: path, Summary: "Add an agent with no permissions",
		Tags: []string{"agents"}, Errors: commandErrors,
	}, s.addAgent)
	register(s, huma.Operation{
		OperationID: "grant-permissions", Method: http.MethodPatch, Path: path + "/{agent}", Summary: "Set an agent's permissions",
		Description: "An agent needs the view, initiate and export permissions to request a payout.", Tags: []string{"agents"}, Errors: commandErrors,
	}, func(ctx context.Context, c *call, in *struct {
		OfAgent
		Keyed
		Body types.AgentPatch
	},
	) (*written[types.Changed], error) {
		return s.change(ctx, c, in.Key, domain.GrantPermissions{Agent: in.Agent, Permissions: in.Body.Permissions})
	})
	register(s, huma.Operation{
		OperationID: "remove-agent", Method: http.MethodDelete, Path: path + "/{agent}", Summary: "Remove an agent",
		Tags: []string{"agents"}, Errors: commandErrors, Description: "Also ends the agent's tokens, sessions, invitation and login.",
	}, s.removeAgent)
	register(s, huma.Operation{
		OperationID: "change-phone", Method: http.MethodPut, Path: "/v1/merchants/{merchant}/phone",
		Summary: "Change an account's phone number", Tags: []string{"agents"}, Errors: commandErrors,
		Description: "Verification codes are sent to the new number. For the next 24 hours, every payout by this account requires SMS confirmation. " +
			"All tokens and sessions of the account end, including the caller's own.",
	}, s.changePhone)
	s.quotaRoutes()
}

func (s *Server) listAgents(ctx context.Context, c *call, _ *OfMerchant) (*bodyOf[types.Agents], error) {
	var body types.Agents
	phones := map[string]string{}
	if err := s.see(ctx, c, func(m *domain.Merchant) {
		body.Revision, body.Agents = m.Rev, make([]types.Agent, 0, len(m.Agents))
		for _, a := range m.Agents {
			if a.Removed {
				continue
			}
			out := types.Agent{ID: a.ID, Permissions: slices.Clone(a.Permissions), Quota: "none", PhoneSince: moment(a.PhoneSince)}
			if out.Permissions == nil {
				out.Permissions = []string{}
			}
			if a.Quota != nil {
				out.Quota = "disabled"
				if a.Quota.Enabled {
					out.Quota = "enabled"
				}
			}
			out.CanPay = len(out.Permissions) == allPermissions && out.Quota == "enabled"
			phones[a.ID] = a.Phone.Pseudonym
			body.Agents = append(body.Agents, out)
		}
	}); err != nil {
		return nil, err
	}
	slices.SortFunc(body.Agents, func(x, y types.Agent) int { return cmp.Compare(x.ID, y.ID) })
	for i := range body.Agents {
		var err error
		if body.Agents[i].Phone, err = s.privacy.Masked(ctx, c.merchant, vault.Phone, phones[body.Agents[i].ID]); err != nil {
			return nil, err
		}
	}
	return &bodyOf[types.Agents]{body}, nil
}

func (s *Server) quotaRoutes() {
	const path = "/v1/merchants/{merchant}/quotas"
	register(s, huma.Operation{
		OperationID: "list-quotas", Method: http.MethodGet, Path: path,
		Summary: "List quotas with used and remaining amounts", Tags: []string{"quotas"},
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Paged
	},
	) (*read[types.Quotas], error) {
		return s.quotas(ctx, quota.Filter{Merchant: c.merchant, Agents: true, Present: true}, in.Paged)
	})
	register(s, huma.Operation{
		OperationID: "get-quota", Method: http.MethodGet, Path: path + "/{agent}",
		Summary: "Retrieve an agent's quota and usage", Tags: []string{"quotas"},
	}, func(ctx context.Context, c *call, in *struct {
		OfAgent
		Fresh
	},
	) (*read[types.Quota], error) {
		page, err := s.quotas(ctx, quota.Filter{Merchant: c.merchant, Account: in.Agent}, Paged{Fresh: in.Fresh, Limit: 1})
		if err != nil {
			return nil, err
		}
		if len(page.Body.Quotas) == 0 {
			return nil, notFound("agent " + in.Agent + " not found")
		}
		return &read[types.Quota]{Position: page.Position, Body: page.Body.Quotas[0]}, nil
	})
	register(s, huma.Operation{
		OperationID: "set-quota", Method: http.MethodPut, Path: path + "/{agent}",
		Summary: "Replace and enable an agent's quota", Tags: []string{"quotas"}, Errors: commandErrors,
	}, s.setQuota)
	register(s, huma.Operation{
		OperationID: "change-quota", Method: http.MethodPatch, Path: path + "/{agent}",
		Summary: "Update the given limits and enable the quota", Tags: []string{"quotas"}, Errors: commandErrors,
	}, s.changeQuota)
	s.quotaVerb(http.MethodPost, "enable-quota", path+"/{agent}:enable", "Enable an agent's quota", func(agent string) domain.Command { return domain.EnableQuota{Agent: agent} })
	s.quotaVerb(http.MethodPost, "disable-quota", path+"/{agent}:disable", "Disable an agent's quota, keeping its limits", func(agent string) domain.Command { return domain.DisableQuota{Agent: agent} })
	s.quotaVerb(http.MethodDelete, "remove-quota", path+"/{agent}", "Delete an agent's quota", func(agent string) domain.Command { return domain.RemoveQuota{Agent: agent} })
	register(s, huma.Operation{
		OperationID: "list-quota-uses", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/quota-uses",
		Summary: "List quota usage by account, day and month", Tags: []string{"quotas"},
	}, listed(s, quota.Name, func(ctx context.Context, c *call, in *UsesInput) (projections.Page[quota.Use], error) {
		f := quota.UseFilter{Merchant: c.merchant, Account: in.Account, Kind: in.Kind, From: in.From, To: in.To}
		f.During(in.Month, in.Day)
		return quota.Uses(ctx, s.o.Views, f, in.page())
	}, func(u *quota.Use) types.Used {
		return types.Used{
			Merchant: u.Merchant, Account: u.Account, Period: u.Period, Money: money(u.Amount, u.Currency), Count: u.Count, Limit: optionalMoney(u.LimitAmount, u.Currency),
		}
	}, func(p types.Paging, all []types.Used) types.QuotaUses { return types.QuotaUses{Uses: all, Paging: p} }))
}

func (s *Server) quotaVerb(method, id, path, summary string, command func(agent string) domain.Command) {
	register(s, huma.Operation{
		OperationID: id, Method: method, Path: path, Summary: summary, Tags: []string{"quotas"}, Errors: commandErrors,
	}, func(ctx context.Context, c *call, in *struct {
		OfAgent
		Keyed
	},
	) (*written[types.Changed], error) {
		return s.change(ctx, c, in.Key, command(in.Agent))
	})
}

func (s *Server) setQuota(ctx context.Context, c *call, in *struct {
	OfAgent
	Keyed
	Body types.QuotaPut
},
) (*written[types.Changed], error) {
	command := domain.SetQuota{Agent: in.Agent, DailyCount: in.Body.DailyCount}
	for _, limit := range []struct {
		name string
		from *types.Money
		to   **domain.Money
	}{
		{"per_payout", in.Body.PerPayout, &command.PerPayout},
		{"daily_amount", in.Body.DailyAmount, &command.DailyAmount},
		{"monthly_amount", in.Body.MonthlyAmount, &command.MonthlyAmount},
	} {
		var err error
		if *limit.to, err = optionalAmount(limit.name, limit.from); err != nil {
			return nil, err
		}
	}
	return s.change(ctx, c, in.Key, command)
}

// changeQuota sets the limits that are named; who changes one must not have to know the
// others.
func (s *Server) changeQuota(ctx context.Context, c *call, in *struct {
	OfAgent
	Keyed
	Body types.QuotaPatch
},
) (*written[types.Changed], error) {
	now, currency := domain.SetQuota{Agent: in.Agent}, domain.Currency("")
	if err := s.o.Ledger.View(ctx, c.merchant, func(m *domain.Merchant) {
		currency = m.Profile.Currency
		if a := m.Agents[in.Agent]; a != nil && a.Quota != nil {
			q := a.Quota // its amounts are never changed in place
			now.PerPayout, now.DailyAmount, now.DailyCount, now.MonthlyAmount = q.PerPayout, q.DailyAmount, q.DailyCount, q.MonthlyAmount
		}
	}); err != nil {
		return nil, err
	}
	command, err := patchedQuota(now, &in.Body, currency)
	if err != nil {
		return nil, err
	}
	alone, err := patchedQuota(domain.SetQuota{Agent: in.Agent}, &in.Body, currency)
	if err != nil {
		return nil, err
	}
	// Of what is not named, the quota may be another by the next try. Once, it was taken away.
	said := fmt.Sprint(in.Body.Suggested, in.Body.Without, in.Body.DailyCount != nil) + string(encoded(alone))
	c.said, c.again = &said, ledger.RemakerFunc(func([]domain.Event) (domain.Command, bool) { return alone, true })
	return s.change(ctx, c, in.Key, command)
}

func patchedQuota(c domain.SetQuota, p *types.QuotaPatch, currency domain.Currency) (domain.SetQuota, error) {
	if p.Suggested {
		c = domain.SuggestedQuota(c.Agent, currency)
	}
	for _, limit := range []struct {
		name string
		from *types.Money
		to   **domain.Money
	}{{"per_payout", p.PerPayout, &c.PerPayout}, {"daily_amount", p.DailyAmount, &c.DailyAmount}, {"monthly_amount", p.MonthlyAmount, &c.MonthlyAmount}} {
		switch {
		case limit.from != nil:
			m, err := amount(limit.name, *limit.from)
			if err != nil {
				return c, err
			}
			*limit.to = &m
		case slices.Contains(p.Without, limit.name):
			*limit.to = nil
		}
	}
	if p.DailyCount != nil {
		c.DailyCount = *p.DailyCount
	}
	return c, nil
}

func (s *Server) quotas(ctx context.Context, f quota.Filter, p Paged) (*read[types.Quotas], error) {
	if err := s.wait(ctx, p.Fresh, quota.Name); err != nil {
		return nil, err
	}
	page, err := quota.Standings(ctx, s.o.Views, f, s.o.Clock.Now(), p.page())
	if err != nil {
		return nil, err
	}
	out := &read[types.Quotas]{Position: int64(page.AsOf)}
	out.Body.Paging, out.Body.Quotas = paging(page), make([]types.Quota, len(page.Rows))
	for i, st := range page.Rows {
		q := types.Quota{
			Merchant: st.Merchant, Zone: st.Zone, Agent: st.Account.Account, State: st.State, PerPayout: optionalMoney(st.PerPayout, st.Currency),
			DailyAmount: optionalMoney(st.DailyAmount, st.Currency), MonthlyAmount: optionalMoney(st.MonthlyAmount, st.Currency),
			Today: quotaUse(st.Today, st.Currency), ThisMonth: quotaUse(st.ThisMonth, st.Currency),
		}
		q.LastDay = types.Spent{Period: st.Day, Money: money(st.DayAmount, st.Currency), Count: st.DayCount}
		q.LastMonth = types.Spent{Period: st.Month, Money: money(st.MonthAmount, st.Currency), Count: st.MonthCount}
		if st.DailyCount.Valid {
			q.DailyCount = &st.DailyCount.V
		}
		out.Body.Quotas[i] = q
	}
	return out, nil
}

func quotaUse(w quota.Window, currency string) types.QuotaUse {
	out := types.QuotaUse{Period: w.Period, Used: money(w.Used, currency), Count: w.Count, ResetsAt: moment(w.ResetsAt)}
	if left, limited := w.Left(); limited {
		m := money(left, currency)
		out.Left = &m
	}
	return out
}

// UsesInput chooses days and months of accounts.
type UsesInput struct {
	PageInput
	Account string `query:"account" maxLength:"128"`
	Kind    string `query:"kind" enum:"day,month"`
	From    string `query:"from" maxLength:"10" doc:"First day or month, inclusive" example:"2026-03"`
	To      string `query:"to" maxLength:"10" doc:"Last day or month, inclusive"`
	Month   string `query:"month" pattern:"^[0-9]{4}-[0-9]{2}$" maxLength:"7" doc:"A month and its days. Alternative to from and to" example:"2026-12"`
	Day     string `query:"day" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" doc:"A single day. Alternative to from and to" example:"2026-12-19"`
}
