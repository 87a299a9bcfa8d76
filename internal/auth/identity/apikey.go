package identity

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// An API key is a token that is limited to some abilities. It is a random secret and not a signed
// token, and is valid only while the ring lists it. So it outlasts signing keys, and a release that
// knows no abilities rejects it.
const (
	apiKeyPrefix = "amk_"
	apiKeyBytes  = 30
	// apiKeyMark starts the Issued.Key of an API key. Its abilities and credential follow there,
	// because earlier releases refuse a file with an unknown field.
	apiKeyMark = "api-key "
)

// Never is the expiry of an API key that lasts until it is revoked. Its year has four digits in every time zone.
var Never = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)

// Abilities are the comma-separated names of what an API key may do. Package access defines them.
// A token with none is limited only by its role.
type Abilities string

// Names lists the abilities.
func (a Abilities) Names() []string {
	return strings.FieldsFunc(string(a), func(r rune) bool { return r == ',' })
}

// Has reports whether the ability is named, or the token is not limited to any.
func (a Abilities) Has(name string) bool { return a == "" || slices.Contains(a.Names(), name) }

// Abilities are those of an API key, and empty for a signed token.
func (t Issued) Abilities() Abilities { return t.principal().Abilities }

// principal is the holder of a listed token. Only that of an API key has a credential.
func (t Issued) principal() Principal {
	p := Principal{
		Subject: t.Subject, Role: t.Role, Merchant: t.Merchant, Method: MethodBuiltIn,
		IssuedAt: t.Issued, ExpiresAt: t.Expires, TokenID: t.ID, Person: domain.PersonToken + t.ID,
	}
	if rest, ok := strings.CutPrefix(t.Key, apiKeyMark); ok {
		abilities, credential, _ := strings.Cut(rest, " ")
		p.Abilities, p.Credential = Abilities(abilities), credential
	}
	return p
}

// apiKeyID is a hash, so the ring recognizes a key without storing it.
func apiKeyID(key string) string {
	sum := sha256.Sum256([]byte(key))
	return "t_" + lowercase.EncodeToString(sum[:15])
}

// issueAPIKey is Issue for a valid grant with abilities.
func (r *Ring) issueAPIKey(ctx context.Context, g Grant) (key string, issued Issued, err error) {
	if strings.Trim(string(g.Abilities), "abcdefghijklmnopqrstuvwxyz-,") != "" {
		return "", Issued{}, fmt.Errorf("issue token: %w: invalid abilities %s", ErrGrant, shown(string(g.Abilities)))
	}
	var secret [apiKeyBytes]byte
	if _, err := io.ReadFull(r.random, secret[:]); err != nil {
		return "", Issued{}, fmt.Errorf("issue token: read randomness: %w", err)
	}
	key = apiKeyPrefix + lowercase.EncodeToString(secret[:])
	issued = Issued{
		ID: apiKeyID(key), Subject: g.Subject, Role: g.Role, Merchant: g.Merchant, Expires: Never,
		Key: apiKeyMark + string(g.Abilities) + " " + g.Credential,
	}
	err = r.change(ctx, func(f *ringFile) error {
		if issued.Issued = f.after(issued.principal(), r.now()); g.TTL != 0 {
			issued.Expires = expiry(issued.Issued, r.now(), g.TTL)
		}
		return f.list(issued)
	})
	if err != nil {
		return "", Issued{}, fmt.Errorf("issue token: %w", err)
	}
	return key, issued, nil
}

// verifyAPIKey is Verifier.Verify for an API key.
func (r *Ring) verifyAPIKey(now time.Time, key string) (Principal, error) {
	id, s := apiKeyID(key), r.look(now)
	if _, listed := s.apiKeys[id]; !listed && s.err == nil {
		s = r.readSince(now) // another process may have issued it a moment ago
	}
	if s.err != nil {
		return Principal{}, &Refusal{Kind: Unavailable, Detail: "cannot read the key ring", Err: s.err}
	}
	p, listed := s.apiKeys[id]
	if !listed {
		return Principal{}, refuse(Revoked, "the API key is not on record: it was revoked, mistyped or issued by another ledger")
	}
	if no := s.revoked(p); no != nil {
		return Principal{}, no
	}
	// Being listed proves that it was issued, whatever date a fast clock gave it.
	if no := (lifetime{expires: p.ExpiresAt}).check(now); no != nil {
		return Principal{}, no
	}
	return p, nil
}

// readSince returns the ring as of a read that began after a time. Callers that wait together share
// one read, so that a flood of unknown keys does not multiply them.
func (r *Ring) readSince(since time.Time) *ringState {
	r.mu.Lock()
	defer r.mu.Unlock()
	last, now := r.latest.Load(), r.clock.Now()
	if last.looked.After(since) {
		return last
	}
	s := last.of(r.file.Read())
	s.looked = now
	r.latest.Store(s)
	return s
}

// dropRevokedAPIKeys runs before every change. A full list forgets revocations that are older than
// MaxTTL, which must not bring an API key back.
func (f *ringFile) dropRevokedAPIKeys() {
	if max(len(f.Tokens), len(f.Revoked), len(f.Cutoffs)) < maxListed {
		return
	}
	s := indexed(f)
	f.Tokens = slices.DeleteFunc(f.Tokens, func(t Issued) bool {
		p, isKey := s.apiKeys[t.ID]
		return isKey && s.revoked(p) != nil
	})
}
