package logins

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/auth/users"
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

// keepFactor copies a factor that is about to be removed with the role g to another shop of the login that
// enrolled it. Otherwise leaving one shop would leave the others without a factor.
func (s *Handlers) keepFactor(ctx context.Context, c *route.Call, g users.Grant) error {
	factors, from := s.directory.factors, totp.Account{Merchant: g.Merchant, Owner: g.Account}
	if state, _ := factors.State(ctx, from); !state.Enrolled { // a lost one protects nothing, and must still be removed
		return nil
	}
	shops, err := s.shopsOfEnroller(ctx, g)
	if err != nil || len(shops) == 0 {
		return err
	}
	for _, m := range shops {
		if state, err := factors.State(ctx, totp.Account{Merchant: m.Merchant, Owner: m.Account}); err != nil || state.Enrolled {
			return err
		}
	}
	to := shops[0]
	if err := factors.Copy(ctx, from, totp.Account{Merchant: to.Merchant, Owner: to.Account}); err != nil {
		return err
	}
	s.recordDone(ctx, c, accessChange(domain.AccessFactorEnrolled, to.Grant, to.Person, ""))
	return nil
}

// shopsOfEnroller returns the other shops of the login that enrolled the factor of g. It asks the log,
// because the role may have gone to a successor since.
func (s *Handlers) shopsOfEnroller(ctx context.Context, g users.Grant) ([]users.Member, error) {
	d, err := s.users(ctx)
	if err != nil {
		return nil, err
	}
	for change, err := range s.accessChanges(ctx, latest) {
		if err != nil {
			return nil, err
		}
		if change.Action != string(domain.AccessFactorEnrolled) || change.Merchant != g.Merchant || change.Account != g.Account {
			continue
		}
		members, err := d.Members("")
		return slices.DeleteFunc(members, func(m users.Member) bool {
			return m.Role != domain.RoleOwner || m.Grant == g || m.User == "" || m.Person != cmp.Or(change.Login, change.Person)
		}), err
	}
	return nil, nil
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
