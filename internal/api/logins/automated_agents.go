package logins

import (
	"context"
	"net/http"
	"net/url"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/users"
)

func (s *Handlers) automatedAgentRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "add-automated-agent", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/automated-agents", DefaultStatus: http.StatusCreated,
		Summary: "Add an agent that is a program", Tags: []string{"agents"}, Errors: userErrors(),
		Description: "Returns the agent's key, only once. remove-agent stops it. To replace its key or its approver, remove it and add it again.",
	}, withUsers(s, s.addAutomatedAgent))
}

func (s *Handlers) addAutomatedAgent(ctx context.Context, c *route.Call, d *users.Directory, in *route.BodyInput[types.AutomatedAgent]) (*route.Body[types.AutomatedAgentKey], error) {
	if id := in.Body.ID; id == "." || id == ".." || !route.Printable(id) { // no path could name it to stop it
		return nil, route.BadRequest("body.id", "must be an ID of 1 to 128 printable bytes")
	}
	q, err := route.ParseQuota(in.Body.ID, &in.Body.Quota)
	if err != nil {
		return nil, err
	}
	command := domain.AddAutomatedAgent{
		Agent: q.Agent, Approver: in.Body.Approver, PerPayout: q.PerPayout, DailyAmount: q.DailyAmount, DailyCount: q.DailyCount, MonthlyAmount: q.MonthlyAmount,
	}
	g := users.Grant{Role: domain.RoleAgent, Merchant: c.Merchant, Account: q.Agent}
	added, err := s.ChangeEndingAccess(ctx, c, "", command, domain.AgentAdded{}, func(d *users.Directory) error { return d.Revoke(ctx, g) })
	if err != nil {
		return nil, err
	}
	key, err := s.issue(ctx, c, d, g, access.AutomatedAgent, 0)
	if err != nil {
		return nil, err
	}
	return route.OK(types.AutomatedAgentKey{Key: key.Token, MCPPath: "/v1/merchants/" + url.PathEscape(c.Merchant) + "/mcp", Position: added.Position}), nil
}
