package identity

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// Mapping makes a principal of a provider's claims. A claim is named by its path:
// one name for most, several where it is nested (["realm_access", "roles"]).
type Mapping struct {
	// Subject is the claim with the account's id, default sub. It gets into the
	// log as who did something, so it must be an opaque id. One that looks like an
	// e-mail address is refused.
	Subject []string
	// Prefix is put before the subject: two providers whose subjects could be the
	// same must have different ones.
	Prefix string
	// Role is the claim with one value or a list of them, default amends_role.
	Role []string
	// Roles says which role each value stands for. A value that is not here gives
	// none, and a token whose values give two different roles is refused, except by
	// Verifier.VerifyLogin. A provider can give no role that is not here: this is required.
	Roles map[string]domain.Role
	// Merchant is the claim with the merchant's id, default amends_merchant.
	Merchant []string
	// Only is the one merchant that this provider can speak for: that of a
	// merchant's own identity provider. Its tokens need no claim about it, and
	// none may name another.
	Only string
	// Factors are values of the amr claim (RFC 8176) that say that a second factor
	// was proved, whatever stands beside them. By default mfa does; so do otp and hwk,
	// where something else was proved as well: a code alone may have come by e-mail.
	Factors []string
}

func (m Mapping) complete() (Mapping, error) {
	for _, d := range []struct {
		path *[]string
		name string
	}{{&m.Subject, "sub"}, {&m.Role, "amends_role"}, {&m.Merchant, "amends_merchant"}} {
		if len(*d.path) == 0 {
			*d.path = []string{d.name}
		}
		if len(*d.path) > maxDepth || slices.Contains(*d.path, "") {
			return m, fmt.Errorf("invalid claim path %q", *d.path)
		}
	}
	if len(m.Roles) == 0 {
		return m, errors.New("roles is required: map the provider's roles to Amends roles")
	}
	for value, role := range m.Roles {
		if !slices.Contains(roles, role) {
			return m, fmt.Errorf("role %q maps to %q, which a token cannot grant", value, role)
		}
		if m.Only != "" && role == domain.RolePlatform {
			return m, fmt.Errorf("a provider restricted to merchant %q cannot grant the platform role", m.Only)
		}
	}
	return m, nil
}

// read makes a principal of claims whose signature was right.
func (m Mapping) read(claims members) (p Principal, no *Refusal) {
	var subject string
	for _, c := range []struct {
		path []string
		to   *string
	}{{m.Subject, &subject}, {m.Merchant, &p.Merchant}, {[]string{"jti"}, &p.TokenID}} {
		at, name, err := claims.at(c.path)
		if err == nil {
			*c.to, err = at.text(name)
		}
		if err != nil {
			return p, refuse(BadClaims, "%v", err)
		}
	}
	if strings.Contains(subject, "@") {
		return p, refuse(BadClaims, "the subject looks like an email address, which must not be stored in the event log; map a different claim")
	}
	if subject != "" {
		p.Subject = m.Prefix + subject
	}
	if m.Only != "" && p.Merchant != "" && p.Merchant != m.Only {
		return p, refuse(BadClaims, "token is for merchant %s, but this provider is restricted to %s", shown(p.Merchant), shown(m.Only))
	}
	if m.Only != "" {
		p.Merchant = m.Only
	}
	if p.Role, no = m.role(claims); no != nil {
		return p, no
	}
	return p, m.factor(claims, &p)
}

func (m Mapping) role(claims members) (domain.Role, *Refusal) {
	all, no := m.roles(claims)
	switch {
	case no != nil:
		return "", no
	case len(all) > 1:
		return "", refuse(BadClaims, "token maps to two roles, %s and %s", all[0], all[1])
	}
	return all[0], nil
}

// roles returns the distinct roles that the claims map to: at least one.
func (m Mapping) roles(claims members) ([]domain.Role, *Refusal) {
	at, name, err := claims.at(m.Role)
	var values []string
	if err == nil {
		values, err = at.texts(name)
	}
	if err != nil {
		return nil, refuse(BadClaims, "%v", err)
	}
	var found []domain.Role
	for _, v := range values {
		if role, ok := m.Roles[v]; ok && !slices.Contains(found, role) {
			found = append(found, role)
		}
	}
	if found == nil {
		return nil, refuse(BadClaims, "token maps to no Amends role")
	}
	return found, nil
}

// Methods of RFC 8176 by what they prove: that somebody has a thing, or else knows or is
// something. Those that are in neither, such as sms or user, prove no factor here.
var (
	hasThing  = []string{"otp", "hwk"}
	knowsOrIs = []string{"pwd", "pin", "kba", "face", "fpt", "iris", "retina", "vbm"}
)

// proved tells whether methods are two factors.
func (m Mapping) proved(methods []string) bool {
	among := func(some []string) bool {
		return slices.ContainsFunc(methods, func(v string) bool { return slices.Contains(some, v) })
	}
	if len(m.Factors) > 0 {
		return among(m.Factors)
	}
	return among([]string{"mfa"}) || among(hasThing) && among(knowsOrIs)
}

// factor reads when a second factor was proved: when the person logged in
// (auth_time), else when the token was issued.
func (m Mapping) factor(claims members, p *Principal) *Refusal {
	values, err := claims.texts("amr")
	if err != nil {
		return refuse(BadClaims, "%v", err)
	}
	if !m.proved(values) {
		return nil
	}
	for _, name := range []string{"auth_time", "iat"} {
		at, there, err := claims.instant(name)
		if err != nil {
			return refuse(BadClaims, "%v", err)
		}
		if there {
			p.SecondFactorAt = at
			return nil
		}
	}
	return nil
}
