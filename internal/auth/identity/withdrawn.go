package identity

import "fmt"

// Withdrawn reports whether the subject behind a credential has lost its access to a merchant, or with "" to all:
// it has no live token there, and the credential was an API key, or its latest token was revoked. A short-lived
// token that has merely expired ends nothing, because a program gets another when it needs one.
func (r *Ring) Withdrawn(p Principal, merchant string) (bool, error) {
	now := r.clock.Now()
	s := r.look(now)
	if s.err != nil {
		return false, fmt.Errorf("look up the tokens of subject %q: %w", p.Subject, s.err)
	}
	latest := p
	for _, t := range s.file.Tokens {
		covers := t.Merchant == "" || t.Merchant == merchant
		if t.Subject != p.Subject || t.Role != p.Role || !covers {
			continue
		}
		other := t.principal()
		if s.revoked(other) == nil && (lifetime{expires: t.Expires}).check(now) == nil {
			return false, nil
		}
		if !t.Issued.Before(latest.IssuedAt) {
			latest = other
		}
	}
	return p.Abilities != "" || s.revoked(latest) != nil, nil
}
