package identity

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
)

const (
	ringAlgorithm = "EdDSA"
	ringType      = "at+jwt" // RFC 9068: an access token and nothing else that a JWT may be
	ringAudience  = "amends"
	ringHeaders   = 3 // alg, kid, typ: what Issue writes

	claimRole     = "role"
	claimMerchant = "merchant"
	claimFactor   = "second_factor_at"
)

func (r *Ring) name() string {
	return r.latest.Load().issuerName()
}

func (s *ringState) issuerName() string {
	if s.file == nil {
		return ""
	}
	return s.file.Issuer
}

func (r *Ring) find(_ context.Context, now time.Time, kid string) (*publicKey, *Refusal) {
	s := r.look(now)
	if s.err != nil {
		return nil, &Refusal{Kind: Unavailable, Detail: "cannot read the key ring", Err: s.err}
	}
	k := s.keys[kid]
	switch {
	case k == nil:
		return nil, refuse(UnknownKey, "key %s", shown(kid))
	case k.revoked:
		return nil, refuse(Revoked, "key %s", shown(kid))
	case !k.retired.IsZero() && now.After(k.retired.Add(MaxTTL+Leeway)): // nothing that it signed lives on
		return nil, refuse(UnknownKey, "key %s was retired at %s", shown(kid), k.retired.Format(time.RFC3339))
	}
	return &k.publicKey, nil
}

// read trusts the ring's own signature for the meaning of the claims, and still
// checks their form: a key that leaked must not be able to do more than a token.
func (r *Ring) read(c *compact) (p Principal, life lifetime, no *Refusal) {
	if c.typ != ringType || c.headers != ringHeaders {
		return p, life, refuse(BadHeader, "type %s, %d headers", shown(c.typ), c.headers)
	}
	if no := checkAudience(c.claims, ringAudience); no != nil {
		return p, life, no
	}
	if life, no = readLifetime(c.claims, MaxTTL); no != nil {
		return p, life, no
	}
	life = life.fromRealIssue()
	var role string
	for name, to := range map[string]*string{
		"sub": &p.Subject, "jti": &p.TokenID, claimRole: &role, claimMerchant: &p.Merchant, claimPerson: &p.Person, claimCredential: &p.Credential,
	} {
		var err error
		if *to, err = c.claims.text(name); err != nil {
			return p, life, refuse(Malformed, "claims: %v", err)
		}
	}
	if p.TokenID == "" {
		return p, life, refuse(BadClaims, "no jti")
	}
	factor, _, err := c.claims.instant(claimFactor)
	if err != nil {
		return p, life, refuse(Malformed, "claims: %v", err)
	}
	p.Role, p.Method, p.SecondFactorAt = domain.Role(role), MethodBuiltIn, factor
	return p, life, nil
}

// revoked tells whether a token of this principal, whoever issued it, is void.
func (r *Ring) revoked(now time.Time, p Principal) *Refusal {
	s := r.look(now)
	if s.err != nil {
		return &Refusal{Kind: Unavailable, Detail: "cannot read the revocation list", Err: s.err}
	}
	return s.revoked(p)
}

func (s *ringState) revoked(p Principal) *Refusal {
	if p.TokenID != "" && s.ids[p.TokenID] {
		return refuse(Revoked, "token %s", shown(p.TokenID))
	}
	issued := p.IssuedAt
	if p.Method != MethodBuiltIn { // by another clock than the revocation
		issued = issued.Add(-Leeway)
	}
	for _, who := range [...]cutoffKey{
		{p.Role, p.Subject, p.Merchant}, {p.Role, p.Subject, ""}, {"", p.Subject, p.Merchant}, {"", p.Subject, ""}, {"", "", p.Merchant}, {},
	} {
		if upTo, there := s.upTo[who]; there && !issued.After(upTo) {
			return refuse(Revoked, "all tokens of subject %s, merchant %s issued up to %s", shown(who.subject), shown(who.merchant), upTo.Format(time.RFC3339))
		}
	}
	return nil
}
