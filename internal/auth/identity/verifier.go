package identity

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
)

// issuer is somebody whose tokens count.
type issuer interface {
	// name is the iss claim of its tokens, exactly.
	name() string
	// find is the key with this kid, as of now. It may wait for the network.
	find(ctx context.Context, now time.Time, kid string) (*publicKey, *Refusal)
	// read makes a principal of the claims of a token with a right signature.
	read(c *compact) (Principal, lifetime, *Refusal)
}

// Options are the parts of a Verifier.
type Options struct {
	Ring      *Ring       // required: also the revocations of providers' tokens are in it
	Providers []*Provider // none is the default
	Clock     clock.Clock // default the machine's
}

// Verifier tells who sends a token. Its methods may be called concurrently.
type Verifier struct {
	ring    *Ring
	issuers map[string]issuer
	clock   clock.Clock
	cache   cache
}

// NewVerifier puts the issuers together. Two of the same name are an error: a token
// must have one reading.
func NewVerifier(o Options) (*Verifier, error) {
	if o.Ring == nil {
		return nil, errors.New("verify tokens: no key ring configured")
	}
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	v := &Verifier{ring: o.Ring, issuers: map[string]issuer{o.Ring.name(): o.Ring}, clock: o.Clock}
	for _, p := range o.Providers {
		if v.issuers[p.name()] != nil {
			return nil, fmt.Errorf("verify tokens: duplicate issuer %s", p.name())
		}
		v.issuers[p.name()] = p
	}
	return v, nil
}

// Verify tells whose token it is. Every error is, or wraps, a *Refusal. ctx bounds
// the wait for a provider's keys, which FetchTimeout bounds as well.
//
// A built-in token that is revoked is refused RevocationDelay later at the latest,
// also when another process revoked it.
func (v *Verifier) Verify(ctx context.Context, token string) (Principal, error) {
	if len(token) > MaxTokenBytes { // before it is hashed
		return Principal{}, refuse(TooLarge, "%d bytes", len(token))
	}
	if strings.HasPrefix(token, apiKeyPrefix) {
		return v.ring.verifyAPIKey(v.clock.Now(), token)
	}
	now, hash := v.clock.Now(), hashOf(token)
	found := v.cache.get(hash)
	if found != nil {
		if key, r := found.by.find(ctx, now, found.key.kid); r != nil {
			return Principal{}, r
		} else if key != found.key { // another key has that name now
			v.cache.remove(hash)
			found = nil
		}
	}
	if found == nil {
		var r *Refusal
		if found, r = v.read(ctx, now, token); r != nil {
			return Principal{}, r
		}
		v.cache.put(hash, found)
	}
	if r := found.lifetime.check(now); r != nil {
		return Principal{}, r
	}
	if r := v.ring.revoked(now, found.principal); r != nil {
		return Principal{}, r
	}
	if found.lifetime.lead > 0 {
		if r := v.ring.checkAhead(now, found.principal); r != nil {
			return Principal{}, r
		}
	}
	return found.principal, nil
}

// read takes a token apart and checks all of it that does not change with time.
// Until the signature is found right, the token's own word is used for one thing:
// to find the key that it must be signed with.
func (v *Verifier) read(ctx context.Context, now time.Time, token string) (*verified, *Refusal) {
	c, by, key, r := v.checkSignature(ctx, now, token)
	if r != nil {
		return nil, r
	}
	p, life, r := principalOf(by, c)
	if r != nil {
		return nil, r
	}
	if p.Method != MethodBuiltIn {
		var err error
		if p.Person, err = v.ring.PersonID(domain.PersonProvider, p.Subject); err != nil {
			return nil, &Refusal{Kind: Unavailable, Detail: "cannot read the key ring", Err: err}
		}
	} else if p.Person == "" {
		p.Person = domain.PersonToken + p.TokenID
	}
	return &verified{by: by, key: key, lifetime: life, principal: p}, nil
}

func (v *Verifier) checkSignature(ctx context.Context, now time.Time, token string) (*compact, issuer, *publicKey, *Refusal) {
	c, r := parse(token)
	if r != nil {
		return nil, nil, nil, r
	}
	iss, err := c.claims.text("iss")
	if err != nil {
		return nil, nil, nil, refuse(Malformed, "claims: %v", err)
	}
	by := v.issuers[iss]
	if by == nil {
		return nil, nil, nil, refuse(UnknownIssuer, "issuer %s", shown(iss))
	}
	key, r := by.find(ctx, now, c.kid)
	if r != nil {
		return nil, nil, nil, r
	}
	return c, by, key, key.verify(c)
}

// principalOf reads the claims of a token whose signature is valid.
func principalOf(by issuer, c *compact) (Principal, lifetime, *Refusal) {
	p, life, r := by.read(c)
	if r != nil {
		return p, life, r
	}
	p.Issuer, _ = c.claims.text("iss") // checkSignature has read it
	p.IssuedAt, p.ExpiresAt = life.issued, life.expires
	return p, life, checkPrincipal(p)
}
