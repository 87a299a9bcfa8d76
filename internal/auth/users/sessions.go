package users

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
)

const (
	// sessionPrefix tells the tokens of sessions from other built-in ones.
	sessionPrefix = "s_"
	// Beyond these limits the oldest session ends.
	maxSessions     = 10_000
	maxUserSessions = 10
	// ownDeviceTTL is how long somebody who asks for it stays signed in.
	ownDeviceTTL = 14 * 24 * time.Hour
)

// Errors of sessions.
var (
	ErrNoSession = errors.New("session not found")
	ErrNoRole    = errors.New("this session does not have that role")
)

// Origin says where a session was started, so that its owner can recognize it.
type Origin struct {
	Address string `json:"address,omitempty"`
	Device  string `json:"device,omitempty"`
	// OwnDevice asks for a long session. Only the expiry is stored, so earlier releases read the file.
	OwnDevice bool `json:"-"`
}

// Session is one login on one device. Each role of the login can have a token of it.
type Session struct {
	ID   string `json:"id"`
	User string `json:"user,omitempty"` // "" for somebody who logged in at an identity provider
	Origin
	Issued  time.Time `json:"issued"`
	Expires time.Time `json:"expires"`

	// These are copied from an identity provider's token.
	Roles           []Grant   `json:"roles,omitempty"`
	ProviderTokenID string    `json:"provider_token_id,omitempty"`
	SecondFactorAt  time.Time `json:"second_factor_at,omitzero"`

	credential string // of the role that the session was looked up for
}

// sameUser reports whether two sessions are of one person.
func (s Session) sameUser(o Session) bool {
	return s.User == o.User && (s.User != "" || slices.ContainsFunc(s.Roles, func(g Grant) bool { return slices.Contains(o.Roles, g) }))
}

// Token is an access token for one of a session's roles.
type Token struct {
	Token   string
	Grant   Grant
	Roles   []Grant
	Expires time.Time
	Person  string // see domain.Meta
}

// IsSession reports whether a principal's token belongs to a session.
func IsSession(p identity.Principal) bool {
	return p.Method == identity.MethodBuiltIn && strings.HasPrefix(p.TokenID, sessionPrefix)
}

// LogIn starts a session in the login's first role.
func (d *Directory) LogIn(ctx context.Context, name, password string, from Origin) (Token, error) {
	name = canonicalName(name)
	hash, err := d.authenticate(ctx, name, password, from.source())
	if err != nil {
		return Token{}, err
	}
	return d.startSession(ctx, name, hash, Grant{}, from)
}

// startSession starts a session, in the preferred role if the login has it, unless the login's
// password is not hash any more.
func (d *Directory) startSession(ctx context.Context, name, hash string, preferred Grant, from Origin) (Token, error) {
	c, err := d.read(0)
	if err != nil {
		return Token{}, err
	}
	roles := c.grantsOf(name)
	if len(roles) == 0 {
		return Token{}, ErrCredentials
	}
	if !slices.Contains(roles, preferred) {
		preferred = roles[0]
	}
	s := Session{ID: sessionPrefix + rand.Text(), User: name, Origin: from}
	if s.Issued, err = d.issueTime(roles...); err != nil {
		return Token{}, err
	}
	s.Expires = s.Issued.Add(identity.DefaultTTL)
	if from.OwnDevice {
		s.Expires = s.Issued.Add(ownDeviceTTL)
	}
	err = d.change(ctx, func(c *content) error {
		if c.Passwords[name] != hash {
			return ErrCredentials
		}
		c.addSession(s)
		return nil
	})
	if err != nil {
		return Token{}, err
	}
	return d.token(s, preferred, roles)
}

// LogInVerified starts a session with the roles of an identity provider's token, which the caller
// has verified. The session ends with that token.
func (d *Directory) LogInVerified(ctx context.Context, verified []identity.Principal, from Origin) (_ Token, err error) {
	first := verified[0]
	s := Session{ID: sessionPrefix + rand.Text(), Origin: from, Expires: first.ExpiresAt, ProviderTokenID: first.TokenID, SecondFactorAt: first.SecondFactorAt}
	if s.Issued, err = d.ring.IssueTime(verified...); err != nil {
		return Token{}, err
	}
	for _, p := range verified {
		// The session is dated after every revocation, so the token must be checked against all of them.
		if err := d.ring.CheckRevoked(p); err != nil {
			return Token{}, err
		}
		s.Roles = append(s.Roles, GrantOf(p))
	}
	if !s.Expires.After(s.Issued) {
		return Token{}, &identity.Refusal{Kind: identity.Expired}
	}
	if err := d.change(ctx, func(c *content) error { c.addSession(s); return nil }); err != nil {
		return Token{}, err
	}
	return d.token(s, s.Roles[0], s.Roles)
}

func (c *content) addSession(s Session) {
	own := 0
	for i, other := range slices.Backward(c.Sessions) {
		if !s.sameUser(other) {
			continue
		}
		if own++; own >= maxUserSessions {
			c.Sessions = slices.Delete(c.Sessions, i, i+1)
			break
		}
	}
	c.Sessions = append(c.Sessions[max(0, len(c.Sessions)+1-maxSessions):], s)
}

func (d *Directory) token(s Session, g Grant, roles []Grant) (Token, error) {
	p := g.principal(s.Issued)
	p.TokenID, p.ExpiresAt, p.SecondFactorAt = s.ID, s.Expires, s.SecondFactorAt
	person, err := d.personOf(s, g)
	if err != nil {
		return Token{}, err
	}
	token, err := d.ring.Sign(p)
	return Token{token, g, roles, s.Expires, person}, err
}

// rolesOf lists the roles that a session can use: those of its user that were not revoked since it
// started.
func (d *Directory) rolesOf(c *content, s Session) (all []Grant, err error) {
	roles := s.Roles
	if s.User != "" {
		roles = c.grantsOf(s.User)
	}
	for _, g := range roles {
		for _, id := range []string{s.ID, s.ProviderTokenID} {
			p := g.principal(s.Issued)
			p.TokenID = id
			if err = d.ring.CheckRevoked(p); err != nil {
				break
			}
		}
		if err == nil {
			all = append(all, g)
		} else if identity.KindOf(err) != identity.Revoked {
			return nil, err
		}
	}
	return all, nil
}

// redate lets a session use a role that its login is about to get, although the role's previous
// holder was revoked after the session started. A session that has lost a role of its own keeps its
// date, because a new one would give that role back.
func (d *Directory) redate(c *content, id string, g Grant, issued time.Time) error {
	i := slices.IndexFunc(c.Sessions, func(s Session) bool { return s.ID == id })
	if i < 0 {
		return ErrNoSession
	}
	s := &c.Sessions[i]
	if err := d.ring.CheckRevoked(g.principal(s.Issued)); identity.KindOf(err) != identity.Revoked {
		return err
	}
	usable, err := d.rolesOf(c, *s)
	if err == nil && len(usable) == len(c.grantsOf(s.User)) {
		s.Issued = issued
	}
	return err
}

// Session returns the principal's session with its roles, as they are stored now.
func (d *Directory) Session(p identity.Principal) (Session, []Grant, error) { return d.session(p, 0) }

func (d *Directory) session(p identity.Principal, maxAge time.Duration) (Session, []Grant, error) {
	c, err := d.read(maxAge)
	if err != nil {
		return Session{}, nil, &identity.Refusal{Kind: identity.Unavailable, Detail: "cannot read the sessions", Err: err}
	}
	i := slices.IndexFunc(c.Sessions, func(s Session) bool { return s.ID == p.TokenID })
	if i < 0 {
		return Session{}, nil, &identity.Refusal{Kind: identity.Revoked, Detail: "the session has ended"}
	}
	roles, err := d.rolesOf(c, c.Sessions[i])
	if err == nil && !slices.Contains(roles, GrantOf(p)) {
		err = &identity.Refusal{Kind: identity.Revoked, Detail: "the session has lost this role"}
	}
	s := c.Sessions[i]
	s.credential = c.credentialOf(s.User, GrantOf(p))
	return s, roles, err
}

// Held returns all roles of the person behind a session's token, including those that the session has lost.
func (d *Directory) Held(p identity.Principal) ([]Grant, error) {
	s, _, err := d.Session(p)
	if err != nil || s.User == "" {
		return s.Roles, err
	}
	c, err := d.read(0)
	if err != nil {
		return nil, err
	}
	return c.grantsOf(s.User), nil
}

// Switch returns a token of the principal's session for another role. An empty account matches any.
func (d *Directory) Switch(p identity.Principal, to Grant) (Token, error) {
	return d.SwitchProved(p, to, time.Time{})
}

// SwitchProved is Switch to a role whose second factor the person proved at that time.
func (d *Directory) SwitchProved(p identity.Principal, to Grant, provedAt time.Time) (Token, error) {
	s, roles, err := d.Session(p)
	if err != nil {
		return Token{}, err
	}
	i := slices.IndexFunc(roles, func(g Grant) bool {
		return g.Role == to.Role && g.Merchant == to.Merchant && (to.Account == "" || g.Account == to.Account)
	})
	if i < 0 {
		return Token{}, ErrNoRole
	}
	if provedAt.After(s.SecondFactorAt) {
		s.SecondFactorAt = provedAt
	}
	return d.token(s, roles[i], roles)
}

// Sessions lists the live sessions of a session's user, newest first.
func (d *Directory) Sessions(of Session) (all []Session, err error) {
	c, err := d.read(0)
	if err != nil {
		return nil, err
	}
	for _, s := range slices.Backward(c.Sessions) {
		if !of.sameUser(s) || !d.clock.Now().Before(s.Expires) {
			continue
		}
		roles, err := d.rolesOf(c, s)
		if err != nil {
			return nil, err
		}
		if len(roles) > 0 {
			all = append(all, s)
		}
	}
	return all, nil
}

// EndSession ends a session of the same user as by.
func (d *Directory) EndSession(ctx context.Context, by Session, id string) error {
	return d.change(ctx, func(c *content) error {
		i := slices.IndexFunc(c.Sessions, func(s Session) bool { return s.ID == id && by.sameUser(s) })
		if i < 0 {
			return ErrNoSession
		}
		c.Sessions = slices.Delete(c.Sessions, i, i+1)
		return nil
	})
}
