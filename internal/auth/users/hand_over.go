package users

import (
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// ErrNotAdmin means that the issuer of a link has no administrator's role to hand over.
var ErrNotAdmin = errors.New("only an administrator who has logged in with a password can hand over that role")

// ErrHandOverPending refuses a plain invitation that would void a hand-over, and so leave its issuer the administrator.
// The hand-over's link need not be valid any more.
var ErrHandOverPending = errors.New("the hand-over of this merchant and the administrator's role is not complete")

// InviteSuccessor is Invite for a new owner, and replaces any earlier link. With asAdministrator, whoever accepts
// it also takes the issuer's role. Until then the issuer keeps it, so the ledger has an administrator even if
// nobody ever accepts.
func (d *Directory) InviteSuccessor(ctx context.Context, g Grant, by Issuer, asAdministrator bool) (string, Link, error) {
	l := Link{Grant: g, By: by.Grant, HandsOver: asAdministrator}
	return d.addLink(ctx, l, by, invitationTTL, func(c *content) error {
		c.endHandOver(g.Merchant)
		return c.makeRoomFor(g)
	})
}

// isHandingOver reports whether an administrator waits to leave with the merchant that g owns.
func (c *content) isHandingOver(g Grant) bool {
	admin, leaves := c.Leaving[g.Merchant]
	return leaves && g.Role == domain.RoleOwner && c.holder(admin) != ""
}

// noteLeaving copies each link's hand-over to Leaving, before a change can delete the link.
func (c *content) noteLeaving() {
	for _, l := range c.Links {
		if slices.Contains(c.HandOvers, l.Hash) {
			set(&c.Leaving, l.Grant.Merchant, l.By)
		}
	}
}

// endHandOver forgets a merchant's hand-over, which is complete or replaced.
func (c *content) endHandOver(merchant string) {
	delete(c.Leaving, merchant)
	c.Links = slices.DeleteFunc(c.Links, func(l Link) bool {
		return l.Grant.Merchant == merchant && slices.Contains(c.HandOvers, l.Hash)
	})
}

// noteHandOver stores Link.HandsOver.
func (c *content) noteHandOver(l Link) error {
	if !l.HandsOver {
		return nil
	}
	if !l.By.isAdmin() || c.holder(l.By) == "" {
		return ErrNotAdmin
	}
	if c.holder(l.Grant) != "" {
		return ErrRoleTaken
	}
	c.HandOvers = append(c.HandOvers, l.Hash)
	return nil
}

func (c *content) pruneHandOvers() {
	c.HandOvers = slices.DeleteFunc(c.HandOvers, func(hash string) bool {
		return !slices.ContainsFunc(c.Links, func(l Link) bool { return l.Hash == hash })
	})
}
