package api

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/users"
)

// changeEndingAccess is change for a command that must end somebody's access if it records an event
// like the given one.
//
// Access ends before the command, once a dry run has accepted it. The log and the revocations cannot
// be written together, and a crash between them must leave somebody logged out, not a removed person
// logged in. A retry that gets a stored response ends nothing.
func (s *Server) changeEndingAccess(
	ctx context.Context, c *call, key string, command domain.Command, like domain.Event, end func(*users.Directory) error,
) (*written[types.Changed], error) {
	if s.o.Users == nil {
		return s.change(ctx, c, key, command)
	}
	d, err := s.users(ctx)
	if err != nil {
		return nil, err
	}
	records := func(all []types.Event) bool {
		return slices.ContainsFunc(all, func(e types.Event) bool { return e.Type == domain.TypeName(like) })
	}
	dry, err := s.dry(ctx, c, key, command)
	ended := err == nil && !dry.Repeated && records(events(dry))
	if ended {
		if err := end(d); err != nil {
			return nil, s.userProblem(err)
		}
	}
	out, err := s.change(ctx, c, key, command)
	if err == nil && !ended && out.Replayed == "" && records(out.Body.Events) { // the state changed after the dry run
		err = s.userProblem(end(d))
	}
	return out, err
}

// addAgent keeps a new agent from inheriting the credentials of a former one with the same ID.
// Tokens that were issued ahead for an ID that was never used stay valid.
func (s *Server) addAgent(ctx context.Context, c *call, in *ChangeInput[types.Operator]) (*written[types.Changed], error) {
	phone, err := s.phone(ctx, c, "phone", &in.Body.Phone, "")
	if err != nil {
		return nil, err
	}
	g, reused := users.Grant{Role: domain.RoleAgent, Merchant: c.merchant, Account: in.Body.ID}, false
	if err := s.o.Ledger.View(ctx, c.merchant, func(m *domain.Merchant) { reused = m.Agents[g.Account] != nil }); err != nil {
		return nil, err
	}
	command := domain.AddAgent{Agent: domain.Operator{ID: g.Account, Phone: phone}}
	return s.changeEndingAccess(ctx, c, in.Key, command, domain.AgentAdded{}, func(d *users.Directory) error {
		if reused { // earlier releases removed agents without revoking their tokens
			if err := d.Revoke(ctx, g); err != nil {
				return err
			}
		}
		return d.Forget(ctx, g)
	})
}

func (s *Server) removeAgent(ctx context.Context, c *call, in *struct {
	OfAgent
	Keyed
},
) (*written[types.Changed], error) {
	g := users.Grant{Role: domain.RoleAgent, Merchant: c.merchant, Account: in.Agent}
	return s.changeEndingAccess(ctx, c, in.Key, domain.RemoveAgent{Agent: in.Agent}, domain.AgentRemoved{}, func(d *users.Directory) error {
		if err := d.Revoke(ctx, g); err != nil {
			return err
		}
		return d.Forget(ctx, g)
	})
}

func (s *Server) changePhone(ctx context.Context, c *call, in *ChangeInput[types.Phone]) (*written[types.Changed], error) {
	phone, err := s.phone(ctx, c, "phone", &in.Body.Phone, "")
	if err != nil {
		return nil, err
	}
	var owner string
	if err := s.o.Ledger.View(ctx, c.merchant, func(m *domain.Merchant) { owner = m.Owner.ID }); err != nil {
		return nil, err
	}
	g := users.Grant{Role: domain.RoleAgent, Merchant: c.merchant, Account: cmp.Or(in.Body.Account, c.actor.ID)}
	if g.Account == "" && c.actor.Role == domain.RoleOwner {
		g.Account = owner
	}
	if g.Account == owner {
		g.Role = domain.RoleOwner
		if err := s.verifyOwner(ctx, c, in.Body.Verification); err != nil {
			return nil, err
		}
	}
	command := domain.ChangePhone{Account: g.Account, Phone: phone}
	return s.changeEndingAccess(ctx, c, in.Key, command, domain.PhoneChanged{}, func(d *users.Directory) error { return d.Revoke(ctx, g) })
}
