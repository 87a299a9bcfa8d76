package users

import (
	"context"
	"errors"
	"slices"
)

// ErrNotAdmin means that the issuer of a link has no administrator's role to hand over.
var ErrNotAdmin = errors.New("only an administrator who has logged in with a password can hand over that role")

// InviteSuccessor is Invite for a role without a login. Whoever accepts the link also takes the issuer's
// role as administrator. Until then the issuer keeps it, so the ledger has one even if nobody ever accepts.
func (d *Directory) InviteSuccessor(ctx context.Context, g Grant, by Issuer) (string, Link, error) {
	return d.invite(ctx, Link{Grant: g, By: by.Grant, HandsOver: true}, by)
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
