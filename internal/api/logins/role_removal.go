package logins

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/clock/patience"
)

// removalOf returns the changes that taking a role from its login or invitation amounts to.
func removalOf(d *users.Directory, g users.Grant) ([]domain.RecordAccess, error) {
	all, err := d.Members("")
	i := slices.IndexFunc(all, func(m users.Member) bool { return m.Grant == g })
	if i < 0 {
		return nil, err
	}
	login := all[i].Person
	changes := []domain.RecordAccess{accessChange(domain.AccessRoleRemoved, g, login, "")}
	if login != "" && !slices.ContainsFunc(all, func(m users.Member) bool { return m.Person == login && m.Grant != g }) {
		changes = append(changes, accessChange(domain.AccessLoginRemoved, g, login, ""))
	}
	return changes, nil
}

// Forget takes a role from its login, if it has one, and records that.
func (s *Handlers) Forget(ctx context.Context, c *route.Call, d *users.Directory, g users.Grant) error {
	changes, err := removalOf(d, g)
	if err != nil {
		return err
	}
	if err := d.Forget(ctx, g); err != nil {
		return err
	}
	s.recordDone(ctx, c, changes...)
	return nil
}

// linksTimeout limits how long a removal waits for claim links to be replaced.
const linksTimeout = 20 * time.Second

// endLinks replaces the claim links that removed logins, or the accounts of revoked tokens, have seen.
// The caller must learn of a failure, because the links still work.
func (s *Handlers) endLinks(ctx context.Context, changes []domain.RecordAccess) (failed error) {
	ctx, cancel := context.WithTimeout(patience.Full(context.WithoutCancel(ctx)), linksTimeout)
	defer cancel()
	for _, change := range changes {
		revoked := change.Action == domain.AccessTokenRevoked || change.Action == domain.AccessAllRevoked
		if !revoked && (change.Action != domain.AccessRoleRemoved || change.Login == "") {
			continue
		}
		if err := s.ReplaceSeenLinks(ctx, change); err != nil {
			s.Log.ErrorContext(ctx, "api: seen claim links not replaced", "account", change.Account, "person", change.Login, "error", route.SafeDetail(err.Error()))
			failed = route.NewProblem(http.StatusConflict, "LINKS_NOT_REPLACED", "access was withdrawn, but claim links that this account has seen could not be replaced, and still work",
				"reissue the links of the payouts that wait for a claim")
		}
	}
	return failed
}

// recordUse records what the use of a link is about to change, in the name of the login that uses it.
func (s *Handlers) recordUse(ctx context.Context, c *route.Call, d *users.Directory, u users.Use) error {
	for _, g := range u.Roles {
		var changes []domain.RecordAccess
		if u.Replaces {
			var err error
			if changes, err = removalOf(d, g); err != nil {
				return err
			}
		}
		// Customers keep their claim links if only the password is new. A change of owner replaces those.
		removals := slices.Clone(changes)
		if u.MayReplace {
			changes = append(changes, accessChange(domain.AccessAllRevoked, g, u.Person, ""))
		}
		if u.NewLogin {
			changes = append(changes, accessChange(domain.AccessLoginCreated, g, u.Person, u.Link.ID()))
		} else if u.SetsPassword {
			changes = append(changes, accessChange(domain.AccessPasswordReset, g, u.Person, u.Link.ID()))
		}
		if u.Link.User == "" {
			changes = append(changes, accessChange(domain.AccessAccepted, g, u.Person, u.Link.ID()))
		}
		as := *c
		as.Actor, as.Principal.Person, as.Principal.Credential = domain.Actor{Role: g.Role, ID: g.Account}, u.Person, u.Credential
		if err := s.record(ctx, &as, changes...); err != nil {
			return err
		}
		if err := s.endLinks(ctx, removals); err != nil {
			return err
		}
		if u.Succeeds {
			return s.recordSuccession(ctx, &as, d, u)
		}
	}
	return nil
}
