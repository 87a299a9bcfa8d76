package identity

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/lestrrat-go/jwx/v4/jwa"
	"github.com/lestrrat-go/jwx/v4/jws"

	"github.com/amends-ledger/amends/domain"
)

const (
	// DefaultTTL is a working day: a person who is given a token in the morning
	// is not interrupted, and one that was lost is worthless tomorrow.
	DefaultTTL = 12 * time.Hour
	// StepUpTTL is how long a second factor counts: time to look at a form and
	// send it, too short to leave a screen open over lunch.
	StepUpTTL = 10 * time.Minute
)

// ErrGrant: nobody can be given such a token.
var ErrGrant = errors.New("invalid token parameters")

// Grant is what a token is to say.
type Grant struct {
	Subject  string
	Role     domain.Role
	Merchant string        // owners and agents need one
	TTL      time.Duration // 0 is DefaultTTL, at most MaxTTL
	// Credential names who issues the token, for the events of its holder: see domain.Meta.
	Credential string
	// Abilities make the token an API key. With a TTL of 0, it lasts until it is revoked.
	Abilities Abilities
}

// Issue makes a token. It is remembered, durably, before it is returned; the token
// itself is nowhere but in the answer. A malformed grant is ErrGrant.
func (r *Ring) Issue(ctx context.Context, g Grant) (token string, issued Issued, err error) {
	if g.TTL == 0 && g.Abilities == "" {
		g.TTL = DefaultTTL
	}
	if g.TTL != 0 && (g.TTL < time.Second || g.TTL > MaxTTL) {
		return "", Issued{}, fmt.Errorf("issue token: %w: lifetime %v is out of range; the maximum is %v", ErrGrant, g.TTL, MaxTTL)
	}
	p := Principal{Subject: g.Subject, Role: g.Role, Merchant: g.Merchant}
	if no := checkPrincipal(p); no != nil {
		return "", Issued{}, fmt.Errorf("issue token: %w: %s", ErrGrant, no.Detail)
	}
	if g.Abilities != "" {
		return r.issueAPIKey(ctx, g)
	}
	id, err := drawID(r.random, "t_")
	if err != nil {
		return "", Issued{}, fmt.Errorf("issue token: %w", err)
	}
	err = r.change(ctx, func(f *ringFile) error {
		now := r.now()
		dated := f.after(p, now)
		key := f.signer()
		issued = Issued{
			ID: id, Subject: g.Subject, Role: g.Role, Merchant: g.Merchant,
			Issued: dated, Expires: expiry(dated, now, g.TTL), Key: key.ID,
		}
		var err error
		if token, err = sign(f.Issuer, key, issued, Principal{Credential: g.Credential}, leadOf(dated, now)); err != nil {
			return err
		}
		return f.list(issued)
	})
	if err != nil {
		return "", Issued{}, fmt.Errorf("issue token: %w", err)
	}
	return token, issued, nil
}

// list records a new token.
func (f *ringFile) list(issued Issued) (err error) {
	f.Tokens, err = makeRoom(f.Tokens, maxListed, func(t Issued) bool { return t.Expires.Add(Leeway).Before(issued.Issued) })
	f.Tokens = append(f.Tokens, issued)
	return err
}

// after is now, or the second after the last instant up to which tokens of p were
// revoked: times in tokens are whole seconds, and a token that is issued in the
// second of a revocation must be told from those before it.
func (f *ringFile) after(p Principal, now time.Time) time.Time {
	for _, c := range f.Cutoffs {
		if c.covers(p) && !now.After(c.UpTo) {
			now = c.UpTo.Add(time.Second)
		}
	}
	return now
}

func (c revokedFrom) covers(p Principal) bool {
	role, subject := c.account()
	return (role == "" || role == p.Role) && (subject == "" || subject == p.Subject) && (c.Merchant == "" || c.Merchant == p.Merchant)
}

// StepUp makes a short-lived token for a principal who has just proved a second
// factor: it says the same, and that. It keeps the id of the token that it is made
// of, so that revoking that one voids both, and lives no longer than that one. It is
// not remembered.
func (r *Ring) StepUp(p Principal) (token string, expires time.Time, err error) {
	now := r.now()
	s := r.look(now)
	if s.err != nil {
		return "", time.Time{}, fmt.Errorf("issue token: %w", s.err)
	}
	expires = now.Add(StepUpTTL)
	if p.ExpiresAt.Before(expires) {
		expires = p.ExpiresAt
	}
	id := p.TokenID
	if id == "" { // a provider's token without jti
		if id, err = drawID(r.random, "t_"); err != nil {
			return "", time.Time{}, fmt.Errorf("issue token: %w", err)
		}
	}
	// The original's time of issue: a revocation of all that its subject had by
	// then must cover this one too. A provider's clock may be ahead.
	issued := Issued{ID: id, Subject: p.Subject, Role: p.Role, Merchant: p.Merchant, Issued: p.IssuedAt, Expires: expires}
	if p.Method != MethodBuiltIn && issued.Issued.After(now) {
		issued.Issued = now
	}
	p.SecondFactorAt = now
	if token, err = sign(s.file.Issuer, s.file.signer(), issued, p, leadOf(issued.Issued, now)); err != nil {
		return "", time.Time{}, fmt.Errorf("issue token: %w", err)
	}
	return token, expires, nil
}

// sign writes the token. The order of members is fixed, so equal claims are equal
// bytes. Of p it takes what Issued lacks: the second factor, the person and the credential.
// For lead, see ahead.go.
func sign(issuer string, key *ringKey, t Issued, p Principal, lead time.Duration) (string, error) {
	if p.Abilities != "" {
		return "", fmt.Errorf("%w: a signed token cannot be limited to abilities", ErrGrant)
	}
	claims := struct {
		Issuer     string      `json:"iss"`
		Audience   string      `json:"aud"`
		Subject    string      `json:"sub"`
		ID         string      `json:"jti"`
		Issued     int64       `json:"iat"`
		Expires    int64       `json:"exp"`
		Role       domain.Role `json:"role"`
		Merchant   string      `json:"merchant,omitempty"`
		Factor     int64       `json:"second_factor_at,omitempty"`
		Person     string      `json:"person,omitempty"`
		Credential string      `json:"credential,omitempty"`
		NotBefore  int64       `json:"nbf,omitempty"`
	}{issuer, ringAudience, t.Subject, t.ID, t.Issued.Unix(), t.Expires.Add(lead).Unix(), t.Role, t.Merchant, 0, p.Person, p.Credential, 0}
	if lead > 0 {
		claims.NotBefore = t.Issued.Add(-lead).Unix()
	}
	if !p.SecondFactorAt.IsZero() {
		claims.Factor = p.SecondFactorAt.Unix()
	}
	payload, err := json.Marshal(claims)
	if err != nil {
		return "", err
	}
	h := jws.NewHeaders()
	if err := errors.Join(h.Set(jws.KeyIDKey, key.ID), h.Set(jws.TypeKey, ringType)); err != nil {
		return "", err
	}
	b, err := jws.Sign(payload, jws.WithKey(jwa.EdDSA(), ed25519.NewKeyFromSeed(key.Seed), jws.WithProtectedHeaders(h)))
	return string(b), err
}
