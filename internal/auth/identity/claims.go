package identity

import (
	"slices"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
)

// audiences bounds the list of those that a token is meant for.
const maxAudiences = 16

// lifetime is when a token counts.
type lifetime struct {
	issued, notBefore, expires time.Time
	lead                       time.Duration // of issued over the real time of issue: see ahead.go
}

// check is why a token does not count now, nil if it does. A token counts up to
// Leeway longer, and sooner, than it says.
func (l lifetime) check(now time.Time) *Refusal {
	switch {
	case !now.Before(l.expires.Add(Leeway)):
		return refuse(Expired, "expired at %s", l.expires.Format(time.RFC3339))
	case now.Add(Leeway).Before(l.issued.Add(-l.lead)):
		return refuse(FromFuture, "issued at %s", l.issued.Format(time.RFC3339))
	case now.Add(Leeway).Before(l.notBefore):
		return refuse(NotYet, "not valid before %s", l.notBefore.Format(time.RFC3339))
	}
	return nil
}

// readLifetime reads exp and iat, which must be there, and nbf.
func readLifetime(m members, longest time.Duration) (l lifetime, r *Refusal) {
	for _, c := range []struct {
		name     string
		to       *time.Time
		required bool
	}{{"exp", &l.expires, true}, {"iat", &l.issued, true}, {"nbf", &l.notBefore, false}} {
		t, there, err := m.instant(c.name)
		if err != nil {
			return l, refuse(Malformed, "claims: %v", err)
		}
		if c.required && !there {
			return l, refuse(BadClaims, "missing claim %s", c.name)
		}
		*c.to = t
	}
	switch life := l.expires.Sub(l.issued); {
	case life <= 0:
		return l, refuse(BadClaims, "exp is earlier than iat")
	case life > longest:
		return l, refuse(TooLong, "token lifetime %v exceeds the maximum of %v", life, longest)
	}
	return l, nil
}

// checkAudience requires our name among those that the token is meant for.
func checkAudience(m members, ours string) *Refusal {
	all, err := m.texts("aud")
	switch {
	case err != nil:
		return refuse(Malformed, "claims: %v", err)
	case len(all) > maxAudiences:
		return refuse(WrongAudience, "%d audiences", len(all))
	case !slices.Contains(all, ours):
		return refuse(WrongAudience, "audience does not include %s", shown(ours))
	}
	return nil
}

// checkID requires a name that the ledger can have as one of an account or a
// merchant.
func checkID(what, id string) *Refusal {
	switch {
	case id == "":
		return refuse(BadClaims, "missing claim %s", what)
	case len(id) > domain.MaxIDBytes:
		return refuse(BadClaims, "%s is %d bytes long; the maximum is %d", what, len(id), domain.MaxIDBytes)
	case !printable(id):
		return refuse(BadClaims, "%s %s contains non-printable characters", what, shown(id))
	}
	return nil
}

func printable(s string) bool {
	for _, c := range s { // a broken byte reads as RuneError
		if c == utf8.RuneError || !unicode.IsPrint(c) {
			return false
		}
	}
	return true
}

// checkPrincipal is what holds for those of every issuer.
func checkPrincipal(p Principal) *Refusal {
	if r := checkID("subject", p.Subject); r != nil {
		return r
	}
	if !slices.Contains(roles, p.Role) {
		return refuse(BadClaims, "invalid role %s", shown(string(p.Role)))
	}
	if p.Merchant == "" && !bound(p.Role) {
		return nil
	}
	return checkID("merchant", p.Merchant)
}
