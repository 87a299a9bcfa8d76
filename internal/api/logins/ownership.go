package logins

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/users"
)

// merchantCounter counts the ledger's merchants, up to a limit.
type merchantCounter = func(ctx context.Context, limit int) (int, error)

// Administrator returns domain.PayoutTerms.Administrator at the call's merchant: for the caller's
// session, or with ofOwner for the login that owns the merchant.
func (s *Handlers) Administrator(ctx context.Context, c *route.Call, ofOwner bool, count merchantCounter) (string, error) {
	if s.Users == nil {
		return "", nil
	}
	d, err := s.users(ctx)
	if err != nil {
		return "", err
	}
	owners, err := d.Owners()
	if err != nil {
		return "", err
	}
	var login string
	var roles []users.Grant
	if ofOwner {
		for name, held := range owners {
			if hasRole(held, domain.RoleOwner, c.Merchant) && name > login { // the same login in any order
				login, roles = name, held
			}
		}
	} else {
		session, held, err := d.Session(c.Principal)
		if err != nil {
			return "", s.userProblem(err)
		}
		login, roles = session.User, held
	}
	if !hasRole(roles, domain.RolePlatform, "") || !hasRole(roles, domain.RoleOwner, c.Merchant) {
		return "", nil
	}
	delete(owners, login)
	if len(owners) > 0 {
		return domain.AdministratorShared, nil
	}
	n, err := s.ownsAll(ctx, roles, count)
	if n == 0 {
		return domain.AdministratorShared, err
	}
	return domain.AdministratorSole, err
}

// SoleOwner returns the administrator whose login owns every merchant, and their number. It returns ""
// and 0 if a merchant's owner has no login, or another login owns any. That includes a merchant that a
// restore has lost, whose money may still be in the accounts.
func (s *Handlers) SoleOwner(ctx context.Context, count merchantCounter) (login string, merchants int, err error) {
	if s.Users == nil {
		return "", 0, nil
	}
	d, err := s.users(ctx)
	if err != nil {
		return "", 0, err
	}
	owners, err := d.Owners()
	if err != nil || len(owners) != 1 {
		return "", 0, err
	}
	for name, roles := range owners {
		if hasRole(roles, domain.RolePlatform, "") {
			login = name
			merchants, err = s.ownsAll(ctx, roles, count)
		}
	}
	if merchants == 0 {
		return "", 0, err
	}
	return login, merchants, nil
}

// OtherShops returns the other merchants of the logins that own one.
func (s *Handlers) OtherShops(ctx context.Context, merchant string) (shops []string, err error) {
	if s.Users == nil {
		return nil, nil
	}
	d, err := s.users(ctx)
	if err != nil {
		return nil, err
	}
	owners, err := d.Owners()
	for _, roles := range owners {
		if !hasRole(roles, domain.RoleOwner, merchant) {
			continue
		}
		for _, g := range roles {
			if g.Role == domain.RoleOwner && g.Merchant != merchant {
				shops = append(shops, g.Merchant)
			}
		}
	}
	return shops, err
}

// ownsAll returns the number of merchants if the roles include the owner of each, and otherwise 0.
// Logins are not restored with the log, so a role counts only if the log has its merchant and account.
func (s *Handlers) ownsAll(ctx context.Context, roles []users.Grant, count merchantCounter) (int, error) {
	owned := map[string]bool{}
	for _, g := range roles {
		if g.Role != domain.RoleOwner {
			continue
		}
		err := s.Ledger.View(ctx, g.Merchant, func(m *domain.Merchant) {
			if m.Registered && (g.Account == "" || g.Account == m.Owner.ID) {
				owned[g.Merchant] = true
			}
		})
		if err != nil {
			return 0, err
		}
	}
	n, err := count(ctx, len(owned)+1)
	if err != nil || n != len(owned) {
		return 0, err
	}
	return n, nil
}

func hasRole(roles []users.Grant, role domain.Role, merchant string) bool {
	return slices.ContainsFunc(roles, func(g users.Grant) bool { return g.Role == role && g.Merchant == merchant })
}
