package users

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

const (
	// invitationTTL lets an invitation that is sent on Friday be accepted on Monday.
	invitationTTL = 72 * time.Hour
	// resetTTL is shorter for links that take over a whole login or a whole ledger.
	resetTTL = 24 * time.Hour
	// maxSetUpLinks limits the links of nodes and restarts that are valid at once.
	maxSetUpLinks = 16
)

// Errors of links.
var (
	ErrLink      = errors.New("the link is invalid, expired or already used")
	ErrNameTaken = errors.New("this login name is taken, and the password is not its password")
	ErrNoUser    = errors.New("login not found")
	ErrSetUpDone = errors.New("the ledger already has an administrator")
)

// firstAdmin is the role that a set-up link grants. Its account is not the login name, which may be
// personal data and so must stay out of the event log.
var firstAdmin = Grant{Role: domain.RolePlatform, Account: "admin"}

// Link is an invitation to a role, or a password reset for a login.
type Link struct {
	Hash    string    `json:"hash"` // of the code, which is never stored
	Grant   Grant     `json:"grant,omitzero"`
	User    string    `json:"user,omitempty"` // of a password reset
	SetUp   bool      `json:"set_up,omitempty"`
	By      Grant     `json:"by,omitzero"` // zero for the operator
	Issued  time.Time `json:"issued"`
	Expires time.Time `json:"expires"`

	// HandsOver says that the link also gives away the role By. It is stored in content.HandOvers.
	HandsOver bool `json:"-"`
}

// ID identifies the link in the log. It is too short to stand for the code.
func (l Link) ID() string { return "l_" + l.Hash[:16] }

// Use is what accepting a link is about to change.
type Use struct {
	Link       Link
	Roles      []Grant // that of an invitation, or all of the login's for a reset
	Person     string  // of the login that uses the link
	Credential string  // see domain.Meta

	NewLogin, SetsPassword bool
	Replaces               bool // another login loses the role
	MayReplace             bool // the login stays, but may be a successor's now
	Succeeds               bool // another login loses the administrator's role, Link.By
}

// hashCode needs no salt or stretching, since a code has 128 random bits.
func hashCode(code string) string {
	h := sha256.Sum256([]byte(code))
	return hex.EncodeToString(h[:])
}

// dependsOn lists the roles whose revocation ends the link.
func (c *content) dependsOn(l Link, relayedFor Grant) []Grant {
	all := []Grant{l.Grant}
	if l.User != "" {
		all = c.grantsOf(l.User)
	}
	if l.By.Account != "" {
		all = append(all, l.By)
	}
	if relayedFor.Account != "" {
		all = append(all, relayedFor)
	}
	return all
}

// Invite returns the code of a new link for a role. It replaces any earlier one. A login that has
// the role keeps it until the link is accepted.
func (d *Directory) Invite(ctx context.Context, g Grant, by Issuer) (string, Link, error) {
	return d.addLink(ctx, Link{Grant: g, By: by.Grant}, by, invitationTTL, func(c *content) error {
		if c.isHandingOver(g) {
			return ErrHandOverPending
		}
		return c.makeRoomFor(g)
	})
}

// makeRoomFor ends the earlier invitations to a role.
func (c *content) makeRoomFor(g Grant) error {
	c.Links = slices.DeleteFunc(c.Links, func(earlier Link) bool { return earlier.Grant == g })
	return c.checkLimits(g)
}

// Reset returns the code of a link that sets a login's password, whatever its roles are.
func (d *Directory) Reset(ctx context.Context, name string, by Issuer) (string, Link, error) {
	name = canonicalName(name)
	if name == "" {
		return "", Link{}, ErrNoUser
	}
	return d.addLink(ctx, Link{User: name, By: by.Grant}, by, resetTTL, func(c *content) error {
		if c.Passwords[name] == "" {
			return ErrNoUser
		}
		c.Links = slices.DeleteFunc(c.Links, func(l Link) bool { return l.User == name })
		return nil
	})
}

// SetUp returns the code of a link that creates the first administrator. Each node makes its own,
// and accepting one ends all.
func (d *Directory) SetUp(ctx context.Context) (string, Link, error) {
	return d.addLink(ctx, Link{Grant: firstAdmin, SetUp: true}, Issuer{Person: domain.PersonOperator}, resetTTL, func(c *content) error {
		if c.admins() > 0 {
			return ErrSetUpDone
		}
		if i := slices.IndexFunc(c.Links, func(l Link) bool { return l.SetUp }); i >= 0 && len(c.Links) >= maxSetUpLinks {
			c.Links = slices.Delete(c.Links, i, i+1)
		}
		return nil
	})
}

func (d *Directory) addLink(ctx context.Context, l Link, by Issuer, ttl time.Duration, prepare func(*content) error) (string, Link, error) {
	c, err := d.read(0)
	if err != nil {
		return "", Link{}, err
	}
	if l.Issued, err = d.issueTime(c.dependsOn(l, by.For)...); err != nil {
		return "", Link{}, err
	}
	code := rand.Text()
	l.Hash, l.Expires = hashCode(code), l.Issued.Add(ttl)
	err = d.change(ctx, func(c *content) error {
		if err := prepare(c); err != nil {
			return err
		}
		c.Links = append(c.Links, l)
		set(&c.Provenance.Links, l.Hash, by.Person)
		if by.Role == domain.RolePlatform {
			set(&c.Provenance.Relayed, l.Hash, by.For)
		}
		return c.noteHandOver(l)
	})
	if err != nil {
		return "", Link{}, err
	}
	return code, l, nil
}

func (d *Directory) checkLink(c *content, l Link) error {
	if !d.clock.Now().Before(l.Expires) || l.SetUp && c.admins() > 0 {
		return ErrLink
	}
	token, byToken := strings.CutPrefix(c.Provenance.Links[l.Hash], domain.PersonToken)
	for _, g := range c.dependsOn(l, c.Provenance.Relayed[l.Hash]) {
		p := g.principal(l.Issued)
		if byToken { // a link ends with the token that created it
			p.TokenID = token
		}
		if err := d.ring.CheckRevoked(p); identity.KindOf(err) == identity.Revoked {
			return ErrLink
		} else if err != nil {
			return err
		}
	}
	return nil
}

// findLink returns the valid link of a code.
func (d *Directory) findLink(code string) (Link, *content, error) {
	c, err := d.read(0)
	if err != nil {
		return Link{}, nil, err
	}
	hash := hashCode(pasted.Token(code))
	i := slices.IndexFunc(c.Links, func(l Link) bool { return l.Hash == hash })
	if i < 0 {
		return Link{}, nil, ErrLink
	}
	if _, err := d.issueTime(); err != nil { // reloads the revocations, which another node may have just changed
		return Link{}, nil, err
	}
	l := c.Links[i]
	l.HandsOver = slices.Contains(c.HandOvers, hash)
	return l, c, d.checkLink(c, l)
}

// Link returns a valid link without using it up, and the login whose password it can set; "" if
// there is none.
func (d *Directory) Link(code string) (l Link, user string, err error) {
	l, c, err := d.findLink(code)
	if err != nil {
		return Link{}, "", err
	}
	if user = l.User; user == "" {
		user = c.holder(l.Grant)
	}
	if !c.setsPassword(l, user) {
		user = ""
	}
	return l, user, nil
}

// setsPassword reports whether the link may set the login's password: the login is new, or has no
// role beyond those that the link covers.
func (c *content) setsPassword(l Link, name string) bool {
	return l.User == name || !slices.ContainsFunc(c.grantsOf(name), func(g Grant) bool { return g != l.Grant })
}

// Accept uses up a link and starts a session. The password becomes that of the login, unless the
// login has other roles: then it must be the current one. Nothing changes unless record succeeds.
func (d *Directory) Accept(ctx context.Context, code, name, password string, from Origin, record func(Use) error) (Token, error) {
	l, c, err := d.findLink(code)
	if err != nil {
		return Token{}, err
	}
	if name = canonicalName(name); l.User != "" {
		name = l.User
	}
	if err := checkName(name); err != nil {
		return Token{}, err
	}
	var hash string
	sets := c.setsPassword(l, name)
	if sets {
		hash, err = d.newPassword(ctx, name, password)
	} else if hash, err = d.authenticate(ctx, name, password, from.source()); errors.Is(err, ErrCredentials) {
		err = ErrNameTaken
	}
	if err != nil {
		return Token{}, err
	}
	use, err := d.useOf(c, l, name)
	if err == nil {
		err = record(use)
	}
	if err != nil {
		return Token{}, err
	}
	admit := func(c *content) error { // the state may have changed during the hashing
		switch {
		case !slices.ContainsFunc(c.Links, func(stored Link) bool { return stored.Hash == l.Hash }), l.SetUp && c.admins() > 0:
			return ErrLink
		case sets && !c.setsPassword(l, name), !sets && c.Passwords[name] != hash:
			return ErrNameTaken
		case sets:
			c.setPassword(name, hash, "")
			// Whoever knew the old password may have created these.
			c.Links = slices.DeleteFunc(c.Links, func(issued Link) bool { return c.Provenance.Links[issued.Hash] == use.Person })
		}
		if l.User == "" {
			c.assign(l.Grant, name)
		}
		if use.Succeeds {
			c.assign(l.By, name)
		}
		c.noteUse(name, use)
		return nil
	}
	switch {
	case use.Succeeds: // the link's own role has no login: one that gets it ends the link
		err = d.vacate(ctx, l.By, admit)
	case use.Replaces || use.MayReplace:
		err = d.vacate(ctx, l.Grant, admit)
	default:
		err = d.change(ctx, admit)
	}
	if err != nil {
		return Token{}, err
	}
	if err := d.clearAttempts(ctx, name, from.source(), true); err != nil {
		return Token{}, err
	}
	return d.startSession(ctx, name, hash, l.Grant, from)
}

func (d *Directory) useOf(c *content, l Link, name string) (Use, error) {
	person, err := d.LoginID(name)
	u := Use{
		Link: l, Roles: c.grantsOf(name), Person: person, Credential: c.credentialFrom(l, person),
		NewLogin: c.Passwords[name] == "", SetsPassword: c.setsPassword(l, name),
	}
	if l.User == "" {
		holder := c.holder(l.Grant)
		u.Roles, u.Replaces = []Grant{l.Grant}, holder != "" && holder != name
		// A successor may keep the login name, which the form suggests. Staff are spared, because an
		// invitation is the owner's only way to reset their passwords.
		changesHands := l.Grant.Role == domain.RoleOwner || l.Grant.isAdmin()
		u.MayReplace = changesHands && holder == name && u.SetsPassword
		u.Succeeds = l.HandsOver && c.holder(l.By) != name
	}
	return u, err
}
