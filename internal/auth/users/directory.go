// Package users stores logins for ledgers without an identity provider: passwords, the roles of
// each login, invitation links, and the sessions of everybody who is logged in.
//
// An invitation grants one role and never names a login. Whoever accepts it chooses the login, and
// must know the password of one that has any other role. So an invitation cannot be used to take
// over anything beyond its own role, and that of an administrator who hands it over: see InviteSuccessor.
//
// A session's tokens are signed by the identity.Ring and are valid only while the session is stored
// here. Links and sessions are subject to the ring's revocations, as tokens are.
package users

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock"
)

// ErrCorrupt means that the stored users cannot be read.
var ErrCorrupt = errors.New("the users file is corrupt")

// Grant is a role that an account has, at one merchant or at all ("").
type Grant struct {
	Role     domain.Role `json:"role"`
	Merchant string      `json:"merchant,omitempty"`
	Account  string      `json:"account"`
}

// GrantOf returns the role that a principal acts in.
func GrantOf(p identity.Principal) Grant { return Grant{p.Role, p.Merchant, p.Subject} }

func (g Grant) principal(issued time.Time) identity.Principal {
	return identity.Principal{Role: g.Role, Merchant: g.Merchant, Subject: g.Account, Method: identity.MethodBuiltIn, IssuedAt: issued}
}

const fileVersion = 1

// content is the stored document.
type content struct {
	Version   int               `json:"version"`
	Passwords map[string]string `json:"passwords"` // hashes, by login name
	Members   []member          `json:"members"`
	Links     []Link            `json:"links"`
	Sessions  []Session         `json:"sessions"`
	// Sum covers the rest: a damaged byte must not turn into another role or merchant.
	Sum string `json:"sum"`
	// Provenance grants nothing, and is outside Sum so that nodes of an earlier release can still read
	// the document during an upgrade.
	Provenance provenance `json:"provenance,omitzero"`
	// Panels is outside Sum for the same reason. What a panel grants is in its code, which a damaged
	// hash no longer matches.
	Panels []storedPanel `json:"panels,omitempty"`
	// HandOvers has the hashes of the links with HandsOver. It is outside Sum too: a damaged hash names no link.
	HandOvers []string `json:"hand_overs,omitempty"`
	// Leaving has, by merchant, the administrator who chose to hand over that role with it. An entry outlasts
	// its link, until the merchant's owner has a login. It is outside Sum, since it only refuses invitations.
	Leaving map[string]Grant `json:"leaving,omitempty"`
}

// member gives a role to a login.
type member struct {
	Grant
	User string `json:"user"`
}

func (c content) sum() (string, error) {
	c.Sum, c.Provenance, c.Panels, c.HandOvers, c.Leaving = "", provenance{}, nil, nil, nil
	b, err := json.Marshal(c)
	h := sha256.Sum256(b)
	return hex.EncodeToString(h[:8]), err
}

func decode(b []byte) (*content, error) {
	c := &content{Version: fileVersion, Passwords: map[string]string{}}
	if b == nil {
		return c, nil
	}
	if err := json.Unmarshal(b, c); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrCorrupt, err)
	}
	if c.Version != fileVersion {
		return nil, fmt.Errorf("%w: unsupported file version %d; this release reads version %d", ErrCorrupt, c.Version, fileVersion)
	}
	if sum, err := c.sum(); err != nil || sum != c.Sum {
		return nil, fmt.Errorf("%w: checksum mismatch", ErrCorrupt)
	}
	return c, nil
}

// Inspect validates a stored document and returns its number of logins.
func Inspect(file []byte) (int, error) {
	c, err := decode(append([]byte{}, file...)) // an empty file is damaged, unlike a missing one
	if err != nil {
		return 0, err
	}
	return len(c.Passwords), nil
}

// Stores has the fields of api.UserStores, for packages that do not import the API.
type Stores struct {
	Ring            *identity.Ring
	Users, Attempts identity.Keeper
	Factors         *totp.Guard
}

// Directory is the users of a ledger. Its methods may be called concurrently, and several
// processes may share its stores.
type Directory struct {
	ring     *identity.Ring
	store    identity.Keeper
	attempts identity.Keeper
	clock    clock.Clock
	hasher   *hasher

	mu     sync.Mutex
	raw    []byte
	cached *content // never modified
	readAt time.Time
	failed atomic.Pointer[error] // the latest failure to read
}

// New returns the directory in store. attempts holds the failed login attempts.
func New(ring *identity.Ring, store, attempts identity.Keeper, c clock.Clock) *Directory {
	return &Directory{ring: ring, store: store, attempts: attempts, clock: c, hasher: newHasher(defaultCost)}
}

// Ring returns the issuer of the directory's tokens.
func (d *Directory) Ring() *identity.Ring { return d.ring }

// read returns the document as it was at most maxAge ago. The caller must not modify it.
func (d *Directory) read(maxAge time.Duration) (*content, error) {
	earlier := d.failed.Load()
	d.mu.Lock()
	defer d.mu.Unlock()
	if failed := d.failed.Load(); failed != earlier { // else each caller in the queue would wait for its own timeout
		return nil, *failed
	}
	now := d.clock.Now()
	if age := now.Sub(d.readAt); d.cached != nil && age >= 0 && age < maxAge {
		return d.cached, nil
	}
	raw, err := d.store.Read()
	if errors.Is(err, fs.ErrNotExist) {
		raw, err = nil, nil
	}
	if err == nil && (d.cached == nil || !bytes.Equal(raw, d.raw)) {
		d.cached, err = decode(raw)
	}
	if err != nil {
		d.cached, err = nil, fmt.Errorf("read users: %w", err)
		d.failed.Store(&err)
		return nil, err
	}
	d.raw, d.readAt = raw, now
	return d.cached, nil
}

// change applies fn atomically. fn may be called more than once.
func (d *Directory) change(ctx context.Context, fn func(*content) error) error {
	err := d.store.Change(ctx, func(old []byte) ([]byte, error) {
		c, err := decode(old)
		if err != nil {
			return nil, fmt.Errorf("read users: %w", err)
		}
		c.noteLeaving()
		c.prune(d.clock.Now())
		if err := fn(c); err != nil {
			return nil, err
		}
		c.prune(d.clock.Now())
		c.pruneProvenance()
		c.pruneHandOvers()
		if c.Sum, err = c.sum(); err != nil {
			return nil, err
		}
		return json.Marshal(c)
	})
	d.mu.Lock()
	defer d.mu.Unlock()
	d.readAt = time.Time{} // this process sees its own change at once
	return err
}

// prune deletes what has expired, and every login that has no role left with its links and
// sessions: its name may be taken by somebody else.
func (c *content) prune(now time.Time) {
	active := map[string]bool{"": true}
	for _, m := range c.Members {
		active[m.User] = true
	}
	for name := range c.Passwords {
		if !active[name] {
			delete(c.Passwords, name)
		}
	}
	c.Links = slices.DeleteFunc(c.Links, func(l Link) bool { return !active[l.User] || !now.Before(l.Expires) })
	c.Sessions = slices.DeleteFunc(c.Sessions, func(s Session) bool { return !active[s.User] || !now.Before(s.Expires) })
	c.Panels = slices.DeleteFunc(c.Panels, func(p storedPanel) bool { return !now.Before(p.Expires) })
}

// issueTime dates a new link or session after every revocation of the roles.
func (d *Directory) issueTime(grants ...Grant) (time.Time, error) {
	all := make([]identity.Principal, len(grants))
	for i, g := range grants {
		all[i] = g.principal(time.Time{})
	}
	return d.ring.IssueTime(all...)
}
