package users

import (
	"context"
	"errors"
	"slices"
)

// ErrNotAdmin means that the issuer of a link has no administrator's role to hand over.
var ErrNotAdmin = errors.New("only an administrator who has logged in with a password can hand over that role")

// ErrHandOverPending refuses a plain invitation that would void a hand-over, and so leave its issuer the administrator.
var ErrHandOverPending = errors.New("a link that hands over this role and the administrator's has not been accepted yet")

// InviteSuccessor is Invite for a new owner, and replaces any earlier link. With asAdministrator, whoever accepts
// it also takes the issuer's role. Until then the issuer keeps it, so the ledger has an administrator even if
// nobody ever accepts.
func (d *Directory) InviteSuccessor(ctx context.Context, g Grant, by Issuer, asAdministrator bool) (string, Link, error) {
	l := Link{Grant: g, By: by.Grant, HandsOver: asAdministrator}
	return d.addLink(ctx, l, by, invitationTTL, func(c *content) error { return c.makeRoomFor(g) })
}

// isHandingOver reports whether a valid link gives away the administrator's role together with g.
func (d *Directory) isHandingOver(c *content, g Grant) bool {
	return slices.ContainsFunc(c.Links, func(l Link) bool {
		return l.Grant == g && slices.Contains(c.HandOvers, l.Hash) && d.checkLink(c, l) == nil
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
