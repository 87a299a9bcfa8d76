package logins

import (
	"context"

	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/api/totp"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/users"
)

// FactorAccount returns the account whose second factor protects an owner's token. A factor is stored
// with one shop, but a password opens all shops of its login. So a shop that has none uses the login's
// oldest, which nobody can displace by adding a shop.
func (s *Handlers) FactorAccount(ctx context.Context, p identity.Principal) (totp.Account, error) {
	own := totp.Account{Merchant: p.Merchant, Owner: p.Subject}
	if s.Factors == nil || !users.IsSession(p) {
		return own, nil
	}
	found, err := s.Factors.State(ctx, own)
	if err != nil || found.Enrolled {
		return own, err
	}
	d, err := s.users(ctx)
	if err != nil {
		return own, err
	}
	roles, err := d.Held(p)
	if err != nil {
		return own, s.userProblem(err)
	}
	for _, g := range roles {
		if g.Role != domain.RoleOwner {
			continue
		}
		other, err := s.Factors.State(ctx, totp.Account{Merchant: g.Merchant, Owner: g.Account})
		if err != nil {
			return own, err
		}
		oldest := !found.Enrolled || other.Since.Before(found.Since)
		if other.Enrolled && oldest {
			found = other
		}
	}
	return found.Account, nil
}

// switchRole keeps a proved second factor between shops that the same factor protects.
func (s *Handlers) switchRole(ctx context.Context, d *users.Directory, from identity.Principal, to users.Grant) (users.Token, error) {
	token, err := d.Switch(from, to)
	betweenShops := from.Role == domain.RoleOwner && to.Role == domain.RoleOwner
	if err != nil || !betweenShops || from.SecondFactorAt.IsZero() {
		return token, err
	}
	proved, err := s.FactorAccount(ctx, from)
	if err != nil {
		return users.Token{}, err
	}
	there := from
	there.Merchant, there.Subject = token.Grant.Merchant, token.Grant.Account
	needed, err := s.FactorAccount(ctx, there)
	if err != nil || needed != proved {
		return token, err
	}
	return d.SwitchProved(from, to, from.SecondFactorAt)
}
