package identity

import (
	"context"
	"fmt"
	"maps"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// IssueTime returns the time of issue for a credential that is valid for all the principals: now,
// or just after their latest revocation. It sees every revocation that any process has completed.
func (r *Ring) IssueTime(all ...Principal) (time.Time, error) {
	s := r.reload()
	if s.err != nil {
		return time.Time{}, &Refusal{Kind: Unavailable, Detail: "cannot read the revocation list", Err: s.err}
	}
	at := r.now()
	for _, p := range all {
		at = s.file.after(p, at)
	}
	return at, nil
}

// CheckRevoked returns a *Refusal if a credential with the principal's ID and time of issue is
// revoked, or if that cannot be determined.
func (r *Ring) CheckRevoked(p Principal) error {
	if no := r.revoked(r.clock.Now(), p); no != nil {
		return no
	}
	return nil
}

// Sign returns a token with the principal's ID and times. Unlike Issue, it does not list the
// token: it is for a caller that keeps its own record, such as one of sessions.
func (r *Ring) Sign(p Principal) (string, error) {
	if no := checkPrincipal(p); no != nil {
		return "", fmt.Errorf("sign token: %w: %s", ErrGrant, no.Detail)
	}
	s := r.look(r.clock.Now())
	if s.err != nil {
		return "", fmt.Errorf("sign token: %w", s.err)
	}
	t := Issued{ID: p.TokenID, Subject: p.Subject, Role: p.Role, Merchant: p.Merchant, Issued: p.IssuedAt, Expires: p.ExpiresAt}
	return sign(s.file.Issuer, s.file.signer(), t, p, 0)
}

// VerifyLogin is Verify for an identity provider's token that may map to several roles. It returns
// a principal for each role that is valid, and at least one.
func (v *Verifier) VerifyLogin(ctx context.Context, token string) ([]Principal, error) {
	if len(token) > MaxTokenBytes {
		return nil, refuse(TooLarge, "%d bytes", len(token))
	}
	now := v.clock.Now()
	c, by, _, no := v.checkSignature(ctx, now, token)
	if no != nil {
		return nil, no
	}
	provider, ok := by.(*Provider)
	if !ok {
		return nil, refuse(UnknownIssuer, "not a token of an identity provider")
	}
	roles, no := provider.o.Mapping.roles(c.claims)
	var all []Principal
	for _, role := range roles {
		var p Principal
		var life lifetime
		if p, life, no = principalOf(provider.limitedTo(role), c); no == nil {
			no = life.check(now)
		}
		if no == nil {
			no = v.ring.revoked(now, p)
		}
		if no == nil {
			all = append(all, p)
		}
	}
	if all == nil {
		return nil, no
	}
	return all, nil
}

// limitedTo returns a copy of the provider that maps claims to one role only.
func (p *Provider) limitedTo(role domain.Role) *Provider {
	one := *p
	one.o.Mapping.Roles = maps.Clone(p.o.Mapping.Roles)
	maps.DeleteFunc(one.o.Mapping.Roles, func(_ string, r domain.Role) bool { return r != role })
	return &one
}
