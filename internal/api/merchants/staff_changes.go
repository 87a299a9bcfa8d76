package merchants

import (
	"cmp"
	"context"
	"errors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// addAgent keeps a new agent from inheriting the credentials of a former one with the same ID.
// Tokens that were issued ahead for an ID that was never used stay valid.
func (s *Handlers) addAgent(ctx context.Context, c *route.Call, in *route.ChangeInput[types.Operator]) (*route.Written[types.Changed], error) {
	phone, err := s.phone(ctx, c, "phone", &in.Body.Phone, "")
	if err != nil {
		return nil, err
	}
	g, reused := users.Grant{Role: domain.RoleAgent, Merchant: c.Merchant, Account: in.Body.ID}, false
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { reused = m.Agents[g.Account] != nil }); err != nil {
		return nil, err
	}
	command := domain.AddAgent{Agent: domain.Operator{ID: g.Account, Phone: phone}}
	out, err := s.Logins.ChangeEndingAccess(ctx, c, in.Key, command, domain.AgentAdded{}, func(d *users.Directory) error {
		if reused { // earlier releases removed agents without revoking their tokens
			return s.Logins.EndRoles(ctx, c, []users.Grant{g})
		}
		return s.Logins.Forget(ctx, c, d, g)
	})
	if err == nil && out.Replayed != "" {
		reused = s.agentWasRemoved(ctx, c, &out.Body, g.Account)
	}
	if err == nil && reused {
		warnOfLiftedStop(&out.Body, texts.In(string(c.Lang)).Say("lifted.agent", "agent", g.Account))
	}
	return out, err
}

func (s *Handlers) removeAgent(ctx context.Context, c *route.Call, in *struct {
	OfAgent
	route.Keyed
},
) (*route.Written[types.Changed], error) {
	g := users.Grant{Role: domain.RoleAgent, Merchant: c.Merchant, Account: in.Agent}
	out, err := s.Logins.ChangeEndingAccess(ctx, c, in.Key, domain.RemoveAgent{Agent: in.Agent}, domain.AgentRemoved{}, func(*users.Directory) error {
		return s.Logins.EndRoles(ctx, c, []users.Grant{g})
	})
	if err == nil {
		out.Body.Notes = s.Logins.NotesOnLeaving(ctx, c, g)
	}
	return out, err
}

func (s *Handlers) changePhone(ctx context.Context, c *route.Call, in *route.ChangeInput[types.Phone]) (*route.Written[types.Changed], error) {
	phone, err := s.phone(ctx, c, "phone", &in.Body.Phone, "")
	if err != nil {
		return nil, err
	}
	var owner string
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { owner = m.Owner.ID }); err != nil {
		return nil, err
	}
	g := users.Grant{Role: domain.RoleAgent, Merchant: c.Merchant, Account: cmp.Or(in.Body.Account, c.Actor.ID)}
	if g.Account == "" && c.Actor.Role == domain.RoleOwner {
		g.Account = owner
	}
	if g.Account == owner {
		g.Role = domain.RoleOwner
		if err := s.Logins.VerifyOwner(ctx, c, in.Body.Verification); err != nil {
			return nil, err
		}
	}
	command := domain.ChangePhone{Account: g.Account, Phone: phone}
	return s.Logins.ChangeEndingAccess(ctx, c, in.Key, command, domain.PhoneChanged{}, func(d *users.Directory) error { return d.SignOut(ctx, g) })
}

// phone is the pseudonym of a staff member's phone. An invalid number is refused here, where it was
// typed, and not when a code arrives nowhere. zone is that of a merchant that is not registered yet.
func (s *Handlers) phone(ctx context.Context, c *route.Call, location string, number *string, zone string) (domain.Subject, error) {
	country := s.Privacy.Country(ctx, c.Merchant, *number)
	if zone != "" && person.NeedsCountry(*number) {
		country = person.Country(zone)
	}
	if _, err := person.Phone(*number, country); err != nil {
		return domain.Subject{}, route.BadRequest("body."+location, err.Error())
	}
	c.Said = number
	issued, err := s.Vault.At(c.Merchant).Issue(ctx, vault.Phone, country, *number)
	switch {
	case errors.Is(err, vault.ErrInvalid):
		return domain.Subject{}, route.BadRequest("body."+location, "not a valid phone identifier")
	case err != nil:
		return domain.Subject{}, err
	case issued[0].Erased != nil: // it is entered on purpose
		return s.Vault.At(c.Merchant).Restore(ctx, issued[0].Erased)
	}
	return issued[0].Subject, nil
}
