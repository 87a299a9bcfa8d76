package logins

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// EndAccessOfOwner ends what a former owner could log in or pay with, beside that role. The notes name the revoked tokens.
func (s *Handlers) EndAccessOfOwner(ctx context.Context, c *route.Call, former users.Grant, keepKeys bool) (notes []string, _ error) {
	if s.Users == nil || former.Account == "" {
		return nil, nil
	}
	d, err := s.users(ctx)
	if err != nil {
		return nil, err
	}
	var all remaining.Inventory
	if err := s.readCredentials(ctx, &all); err != nil {
		return nil, err
	}
	merchants, err := s.Reader.CountMerchants(ctx, 2)
	if err != nil {
		return nil, err
	}
	all.SingleShop = merchants == 1
	ending := all.AccessOfOwner(former, keepKeys)
	return ending.Notes(texts.In(string(c.Lang))), s.endAccess(ctx, c, d, ending)
}

// handOver invites a new owner to the role g, and ends the keys that change-owner has kept.
func (s *Handlers) handOver(ctx context.Context, c *route.Call, d *users.Directory, g users.Grant, scope string) (*route.Body[types.Invitation], error) {
	former, err := s.checkHandOver(ctx, c, d, g, scope)
	if err != nil {
		return nil, err
	}
	revoked, err := s.EndAccessOfOwner(ctx, c, former, false)
	if err != nil {
		return nil, err
	}
	left := remaining.AfterOwnerChange(s.remainingOf(ctx, c, remaining.Leaver{Role: former}))
	if scope == types.HandOverLedger {
		left = remaining.AfterLedgerHandOver(g.Merchant, left, s.remainingOf(ctx, c, remaining.Leaver{Role: users.GrantOf(c.Principal)}))
	}
	code, link, err := d.InviteSuccessor(ctx, g, issuerOf(c), scope == types.HandOverLedger)
	if err != nil {
		return nil, err
	}
	if err := s.record(ctx, c, accessChange(domain.AccessInvited, g, "", link.ID())); err != nil {
		return nil, err // nobody learns the code
	}
	out := s.invitation(c, link, code)
	out.Notes = domain.Several(append(revoked, remaining.Notes(left)...))
	return route.OK(out), nil
}

// checkHandOver returns the role of the former owner.
func (s *Handlers) checkHandOver(ctx context.Context, c *route.Call, d *users.Directory, g users.Grant, scope string) (former users.Grant, err error) {
	p := c.Principal
	if c.Actor.Role != domain.RolePlatform || p.Merchant != "" || p.Abilities != "" {
		return former, route.Denied(&access.Denial{Status: http.StatusForbidden, Code: string(domain.RuleRoleForbidden), Why: "only an administrator can hand over a merchant"})
	}
	if g.Role != domain.RoleOwner {
		return former, route.BadRequest("body.hand_over", "needs the role owner")
	}
	if scope == types.HandOverLedger {
		if _, err := passwordSession(c, d); err != nil {
			return former, err
		}
		held, err := d.Held(p)
		if err != nil {
			return former, err
		}
		if slices.ContainsFunc(held, func(h users.Grant) bool { return h.Role == domain.RoleOwner && h.Merchant != g.Merchant }) {
			return former, route.BadRequest("body.hand_over", "the administrator still owns another merchant; hand over the ledger with the last one")
		}
	}
	switch taken, err := d.HasLogin(g); {
	case err != nil:
		return former, err
	case taken: // the shop's keys are the new owner's by now
		return former, users.ErrRoleTaken
	}
	former = users.Grant{Role: domain.RoleOwner, Merchant: g.Merchant}
	err = s.Ledger.View(ctx, g.Merchant, func(m *domain.Merchant) {
		if n := len(m.FormerOwners); n > 0 {
			former.Account = m.FormerOwners[n-1]
		}
	})
	if err == nil && former.Account == "" {
		err = route.BadRequest("body.hand_over", "the merchant's owner has not changed; change it first, to another ID")
	}
	return former, err
}

// endAccess also replaces the claim links that were seen through it.
func (s *Handlers) endAccess(ctx context.Context, c *route.Call, d *users.Directory, a remaining.Access) error {
	var ended []domain.RecordAccess
	for _, t := range a.Tokens {
		if _, err := d.Ring().RevokeToken(ctx, t.ID); err != nil {
			return err
		}
		change := accessChange(domain.AccessTokenRevoked, grantOfToken(t.Issued), "", t.ID)
		s.recordDone(ctx, c, change)
		ended = append(ended, change)
	}
	for _, g := range a.Roles {
		changes, err := removalOf(d, g)
		if err != nil {
			return err
		}
		ended = append(ended, changes...)
	}
	return cmp.Or(s.EndRoles(ctx, c, a.Roles), s.endLinks(ctx, ended))
}

// recordSuccession ends all that the administrator has beside that role, and records that the role is
// about to change hands. c is in the successor's name.
func (s *Handlers) recordSuccession(ctx context.Context, c *route.Call, d *users.Directory, u users.Use) error {
	admin := u.Link.By
	var all remaining.Inventory
	if err := s.readCredentials(ctx, &all); err != nil {
		return err
	}
	if err := s.endAccess(ctx, c, d, all.AccessOfAdministrator(admin, u.Link.Grant.Merchant)); err != nil {
		return err
	}
	changes, err := removalOf(d, admin)
	if err != nil {
		return err
	}
	if err := s.record(ctx, c, append(changes, accessChange(domain.AccessAccepted, admin, u.Person, u.Link.ID()))...); err != nil {
		return err
	}
	return s.endLinks(ctx, changes)
}
