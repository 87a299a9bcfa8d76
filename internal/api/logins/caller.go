package logins

import (
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
)

// callerRoutes tell a caller who it is: a page shows no button that would be refused.
func (s *Handlers) callerRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-caller", Method: http.MethodGet, Path: "/v1/caller",
		Summary: "Retrieve the caller's identity and allowed operations", Tags: []string{"operations"},
	}, s.getCaller)
}

func (s *Handlers) getCaller(ctx context.Context, c *route.Call, _ *struct{}) (*route.Body[types.Caller], error) {
	p := &c.Principal
	tail, err := s.Tail(ctx)
	if err != nil {
		return nil, err
	}
	out := types.Caller{
		Role: string(p.Role), Subject: p.Subject, Merchant: p.Merchant, ExpiresAt: route.OptionalTime(p.ExpiresAt), SecondFactorAt: route.OptionalTime(p.SecondFactorAt), Position: int64(tail),
	}
	if err := s.describeSession(ctx, c, &out); err != nil {
		return nil, err
	}
	if s.router.KeepsAllBooks(ctx, *p) {
		p.Merchant, out.Merchant = "", ""
	}
	if p.Merchant == "" {
		out.Operations = s.configured(open(c, nil))
		return route.OK(out), nil
	}
	err = s.Ledger.View(ctx, p.Merchant, func(m *domain.Merchant) {
		if a := m.Agents[c.Actor.ID]; p.Role == domain.RoleAgent && a != nil && !a.Removed {
			out.Permissions = slices.Clone(a.Permissions)
		}
		out.Operations = s.configured(open(c, m))
	})
	out.Operations = append(out.Operations, s.router.ClosingOperations(ctx, *p)...)
	return route.OK(out), err
}

// open lists the operations that the table and the caller's standing leave open. m is
// the caller's merchant, nil if its token is bound to none.
func open(c *route.Call, m *domain.Merchant) []string {
	out := []string{}
	for _, e := range access.Entries() {
		about := ""
		if e.Scope == access.Merchant {
			if about = c.Principal.Merchant; about == "" {
				about = "any"
			}
		}
		if e.Decide(c.Principal, domain.Actor{}, about) != nil || m != nil && e.Scope == access.Merchant && !stands(&e, m, c.Actor) {
			continue
		}
		out = append(out, e.Operation)
	}
	return out
}

// stands tells whether the account behind an actor is one that an operation is open to.
// Of agents, commands take the permissions for paying, but for approvals and the change of their own phone.
func stands(e *access.Entry, m *domain.Merchant, actor domain.Actor) bool {
	if e.Standing(m, actor) != nil {
		return false
	}
	if slices.Contains([]string{"confirm-payout", "resend-payout", "cancel-payout"}, e.Operation) {
		for _, a := range m.Agents { // an automated agent's approver need not be able to request payouts
			if a.Automated() && m.ApproverOf(a) == actor {
				return true
			}
		}
	}
	return actor.Role != domain.RoleAgent || e.Command == "" || e.Permission != "" || e.Command == domain.CommandName(domain.ChangePhone{}) || domain.PermitsPaying(m.Agents[actor.ID].Permissions)
}
