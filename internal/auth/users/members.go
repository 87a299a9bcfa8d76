package users

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
)

// The limits keep the document, which is rewritten as a whole, at a few megabytes. Pending
// invitations count as members.
const (
	maxMembers         = 5_000
	maxMerchantMembers = 500
)

// Errors of the methods that manage roles.
var (
	ErrNoMember  = errors.New("no login or invitation has this role")
	ErrRoleTaken = errors.New("another login has this role")
	ErrLastAdmin = errors.New("the last administrator cannot be removed")
	ErrFull      = errors.New("the limit of 500 logins and invitations per merchant, or 5,000 in total, is reached")
)

// Member is a role with the login that has it, or with a pending invitation, or both.
type Member struct {
	Grant
	User               string    // "" until an invitation is accepted
	InvitedUntil       time.Time // zero without a valid link
	Person, Credential string    // of the login: see domain.Meta
}

func (g Grant) isAdmin() bool { return g.Role == domain.RolePlatform && g.Merchant == "" }

// holder returns the login that has the role, or "".
func (c *content) holder(g Grant) string {
	if i := slices.IndexFunc(c.Members, func(m member) bool { return m.Grant == g }); i >= 0 {
		return c.Members[i].User
	}
	return ""
}

func (c *content) grantsOf(user string) (all []Grant) {
	for _, m := range c.Members {
		if m.User == user {
			all = append(all, m.Grant)
		}
	}
	return all
}

func (c *content) admins() (n int) {
	for _, m := range c.Members {
		if m.isAdmin() {
			n++
		}
	}
	return n
}

func (c *content) knows(g Grant) bool {
	return c.holder(g) != "" || slices.ContainsFunc(c.Links, func(l Link) bool { return l.Grant == g })
}

// checkLimits returns ErrFull if the role would be one too many.
func (c *content) checkLimits(g Grant) error {
	if c.knows(g) {
		return nil
	}
	n := 0
	for _, m := range c.Members {
		if m.Merchant == g.Merchant {
			n++
		}
	}
	for _, l := range c.Links {
		if l.Grant.Merchant == g.Merchant {
			n++
		}
	}
	if n >= maxMerchantMembers || len(c.Members)+len(c.Links) >= maxMembers {
		return ErrFull
	}
	return nil
}

// assign gives the role to a login, or to nobody (""), and deletes the invitations for it.
func (c *content) assign(g Grant, user string) {
	if holder := c.holder(g); holder != "" && holder != user {
		set(&c.Provenance.Roles, g.key(), "")
	}
	c.Links = slices.DeleteFunc(c.Links, func(l Link) bool { return l.Grant == g })
	c.Members = slices.DeleteFunc(c.Members, func(m member) bool { return m.Grant == g })
	if user != "" {
		c.Members = append(c.Members, member{g, user})
	}
	if user != "" && g.Role == domain.RoleOwner {
		c.endHandOver(g.Merchant)
	}
}

// Members lists the roles of one merchant, or all roles (""), by merchant, role and account.
func (d *Directory) Members(merchant string) ([]Member, error) {
	c, err := d.read(0)
	if err != nil {
		return nil, err
	}
	byGrant := map[Grant]Member{}
	for _, m := range c.Members {
		byGrant[m.Grant] = Member{Grant: m.Grant, User: m.User}
	}
	for _, l := range c.Links {
		if l.User == "" && !l.SetUp && d.checkLink(c, l) == nil {
			byGrant[l.Grant] = Member{Grant: l.Grant, User: byGrant[l.Grant].User, InvitedUntil: l.Expires}
		}
	}
	var all []Member
	for g, m := range byGrant {
		if merchant != "" && g.Merchant != merchant {
			continue
		}
		if m.User != "" {
			m.Credential = c.credentialOf(m.User, g)
			if m.Person, err = d.LoginID(m.User); err != nil {
				return nil, err
			}
		}
		all = append(all, m)
	}
	slices.SortFunc(all, func(a, b Member) int {
		return cmp.Or(cmp.Compare(a.Merchant, b.Merchant), cmp.Compare(a.Role, b.Role), cmp.Compare(a.Account, b.Account))
	})
	return all, nil
}

// HasLogin reports whether a login has a role.
func (d *Directory) HasLogin(g Grant) (bool, error) {
	c, err := d.read(identity.RevocationDelay)
	if err == nil && c.holder(g) == "" { // another process may just have assigned it
		c, err = d.read(0)
	}
	return err == nil && c.holder(g) != "", err
}

// Owners returns the roles of each login that owns a merchant.
func (d *Directory) Owners() (map[string][]Grant, error) {
	c, err := d.read(0)
	if err != nil {
		return nil, err
	}
	owners := map[string][]Grant{}
	for _, m := range c.Members {
		if m.Role == domain.RoleOwner {
			owners[m.User] = nil
		}
	}
	for _, m := range c.Members {
		if roles, owns := owners[m.User]; owns {
			owners[m.User] = append(roles, m.Grant)
		}
	}
	return owners, nil
}

// Assume gives a session's login a further role that no other login has. Nothing changes unless record succeeds.
func (d *Directory) Assume(ctx context.Context, by Session, g Grant, record func() error) error {
	user := by.User
	check := func(c *content) error {
		switch holder := c.holder(g); {
		case holder != "" && holder != user:
			return ErrRoleTaken
		case c.Passwords[user] == "":
			return ErrNoUser
		}
		return c.checkLimits(g)
	}
	c, err := d.read(0)
	if err != nil {
		return err
	}
	if err := check(c); err != nil || c.holder(g) == user {
		return err
	}
	issued, err := d.issueTime(g)
	if err != nil {
		return err
	}
	if err := record(); err != nil {
		return err
	}
	return d.change(ctx, func(c *content) error {
		if err := check(c); err != nil {
			return err
		}
		if err := d.redate(c, by.ID, g, issued); err != nil {
			return err
		}
		c.assign(g, user)
		return nil
	})
}

// Remove revokes everything that was issued for a role, and takes the role from its login. A login
// without roles is deleted. The last administrator is removed only with force.
func (d *Directory) Remove(ctx context.Context, g Grant, force bool) error {
	c, err := d.read(0)
	if err != nil {
		return err
	}
	isLast := func(c *content) bool { return !force && g.isAdmin() && c.holder(g) != "" && c.admins() == 1 }
	switch {
	case !c.knows(g):
		return ErrNoMember
	case isLast(c):
		return ErrLastAdmin
	}
	return d.vacate(ctx, g, func(c *content) error {
		if isLast(c) {
			return ErrLastAdmin
		}
		c.assign(g, "")
		return nil
	})
}

// End is Remove for an account that leaves its merchant, which may have tokens but no login.
func (d *Directory) End(ctx context.Context, g Grant) error {
	return d.vacate(ctx, g, func(c *content) error {
		c.assign(g, "")
		return nil
	})
}

// vacate is how anybody loses a role, whether removed or replaced. It ends the role's tokens, sessions,
// panels and links, and then lets reassign give the role to a successor or to nobody.
func (d *Directory) vacate(ctx context.Context, g Grant, reassign func(*content) error) error {
	// Tokens go first: once the role is deleted, a retry after a failure would find nothing to do.
	if err := d.Revoke(ctx, g); err != nil {
		return err
	}
	return d.change(ctx, func(c *content) error {
		if err := reassign(c); err != nil {
			return err
		}
		c.dropUnattributedLinks(g)
		return nil
	})
}

// Forget takes a role from its login, if any has it, and deletes the invitations for it.
func (d *Directory) Forget(ctx context.Context, g Grant) error {
	if c, err := d.read(0); err != nil || !c.knows(g) {
		return err
	}
	return d.change(ctx, func(c *content) error {
		c.assign(g, "")
		return nil
	})
}

// Revoke ends every token and session of a role, and every link that was issued for it or by it.
// Passwords stay valid.
func (d *Directory) Revoke(ctx context.Context, g Grant) error {
	return d.ring.RevokeRole(ctx, g.Role, g.Account, g.Merchant)
}

// SignOut is Revoke, and also ends the sessions of the role's login in its other roles. A lost phone may
// have any of them.
func (d *Directory) SignOut(ctx context.Context, g Grant) error {
	if err := d.Revoke(ctx, g); err != nil {
		return err
	}
	c, err := d.read(0)
	if err != nil {
		return err
	}
	user := c.holder(g)
	if user == "" && !slices.ContainsFunc(c.Links, c.mayBeRelayed) {
		return nil
	}
	return d.change(ctx, func(c *content) error {
		c.dropUnattributedLinks(g)
		c.Sessions = slices.DeleteFunc(c.Sessions, func(s Session) bool { return user != "" && s.User == user })
		return nil
	})
}
