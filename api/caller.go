package api

import (
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/access"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// callerRoutes tell a caller who it is: a page shows no button that would be refused.
func (s *Server) callerRoutes() {
	register(s, huma.Operation{
		OperationID: "get-caller", Method: http.MethodGet, Path: "/v1/caller",
		Summary: "Retrieve the caller's identity and allowed operations", Tags: []string{"operations"},
	}, s.getCaller)
}

func (s *Server) getCaller(ctx context.Context, c *call, _ *struct{}) (*bodyOf[types.Caller], error) {
	p := &c.principal
	tail, err := s.tail(ctx)
	if err != nil {
		return nil, err
	}
	out := types.Caller{
		Role: string(p.Role), Subject: p.Subject, Merchant: p.Merchant, ExpiresAt: moment(p.ExpiresAt), SecondFactorAt: moment(p.SecondFactorAt), Position: int64(tail),
	}
	if err := s.describeSession(ctx, c, &out); err != nil {
		return nil, err
	}
	if p.Merchant == "" {
		out.Operations = s.configured(open(c, nil))
		return &bodyOf[types.Caller]{out}, nil
	}
	err = s.o.Ledger.View(ctx, p.Merchant, func(m *domain.Merchant) {
		if a := m.Agents[c.actor.ID]; p.Role == domain.RoleAgent && a != nil && !a.Removed {
			out.Permissions = slices.Clone(a.Permissions)
		}
		out.Operations = s.configured(open(c, m))
	})
	return &bodyOf[types.Caller]{out}, err
}

// open lists the operations that the table and the caller's standing leave open. m is
// the caller's merchant, nil if its token is bound to none.
func open(c *call, m *domain.Merchant) []string {
	out := []string{}
	for _, e := range access.Entries() {
		about := ""
		if e.Scope == access.Merchant {
			if about = c.principal.Merchant; about == "" {
				about = "any"
			}
		}
		if e.Decide(c.principal, domain.Actor{}, about) != nil || m != nil && e.Scope == access.Merchant && !stands(&e, m, c.actor) {
			continue
		}
		out = append(out, e.Operation)
	}
	return out
}

// stands tells whether the account behind an actor is one that an operation is open to.
// Of agents, commands take all permissions, but for the change of their own phone.
func stands(e *access.Entry, m *domain.Merchant, actor domain.Actor) bool {
	if e.Standing(m, actor) != nil {
		return false
	}
	return actor.Role != domain.RoleAgent || e.Command == "" || e.Command == "ChangePhone" || len(m.Agents[actor.ID].Permissions) == allPermissions
}
