package users

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
)

// Issuer is who creates a link.
type Issuer struct {
	Grant
	Person string // see domain.Meta
	For    Grant  // on whose behalf a platform acts; zero if on its own
}

// provenance remembers who else has had the means to act as a login. Values of Logins and Roles have
// the form of domain.Meta.Credential. Changing the password clears nothing, because whoever used the
// link could do that too.
type provenance struct {
	Links  map[string]string `json:"links,omitempty"`  // the issuer's person ID, by the link's hash
	Logins map[string]string `json:"logins,omitempty"` // by login name
	// Roles has an entry for every role that lost its login, so that removing the role first does not
	// make a second invitation look like the first.
	Roles map[string]string `json:"roles,omitempty"`
	// Relayed has Issuer.For, by the hash of each link of the platform's.
	Relayed map[string]Grant `json:"relayed,omitempty"`
}

func (g Grant) key() string { return string(g.Role) + "\n" + g.Merchant + "\n" + g.Account }

func set[V any](m *map[string]V, key string, value V) {
	if *m == nil {
		*m = map[string]V{}
	}
	(*m)[key] = value
}

func (c *content) pruneProvenance() {
	maps.DeleteFunc(c.Provenance.Logins, func(name, _ string) bool { return c.Passwords[name] == "" })
	maps.DeleteFunc(c.Provenance.Links, func(hash, _ string) bool {
		return !slices.ContainsFunc(c.Links, func(l Link) bool { return l.Hash == hash })
	})
	maps.DeleteFunc(c.Provenance.Relayed, func(hash string, _ Grant) bool {
		_, pending := c.Provenance.Links[hash]
		return !pending
	})
}

// mayBeRelayed reports whether a backend may have created a link for an owner. Releases up to 0.10.0 did not store that.
func (c *content) mayBeRelayed(l Link) bool {
	_, known := c.Provenance.Relayed[l.Hash]
	byBackend := l.By.Role == domain.RolePlatform && strings.HasPrefix(c.Provenance.Links[l.Hash], domain.PersonToken)
	return byBackend && !known
}

// dropUnattributedLinks ends the links that revoking an owner's role would miss.
func (c *content) dropUnattributedLinks(revoked Grant) {
	if revoked.Role == domain.RoleOwner {
		c.Links = slices.DeleteFunc(c.Links, func(l Link) bool { return l.Grant.Merchant == revoked.Merchant && c.mayBeRelayed(l) })
	}
}

// credentialOf says who else gave a login its access to a role; "" if nobody did.
func (c *content) credentialOf(name string, g Grant) string {
	if name == "" { // a session from an identity provider
		return ""
	}
	return cmp.Or(c.Provenance.Roles[g.key()], c.Provenance.Logins[name])
}

// credentialFrom returns what events must say of a person who uses the link. It is "" for the
// first invitation to a role, and for a link of their own.
func (c *content) credentialFrom(l Link, person string) string {
	from := domain.Credential{
		Kind: domain.CredentialReset, Person: c.Provenance.Links[l.Hash], By: domain.Actor{Role: cmp.Or(l.By.Role, domain.RolePlatform), ID: l.By.Account},
	}
	if l.User == "" {
		if _, held := c.Provenance.Roles[l.Grant.key()]; !held && c.holder(l.Grant) == "" {
			return ""
		}
		from.Kind = domain.CredentialReinvited
	}
	if from.Person == person {
		return ""
	}
	return from.String()
}

// noteUse stores the provenance of what a link has just given to a login.
func (c *content) noteUse(name string, u Use) {
	if u.Credential == "" {
		return
	}
	if u.SetsPassword && !u.NewLogin {
		set(&c.Provenance.Logins, name, u.Credential)
	}
	for _, g := range u.Roles {
		set(&c.Provenance.Roles, g.key(), u.Credential)
	}
}

// LoginID returns the person ID of a login name, whether or not the login exists.
func (d *Directory) LoginID(name string) (string, error) {
	return d.ring.PersonID(domain.PersonLogin, canonicalName(name))
}

// Identify returns the principal with the person behind its session, or a *identity.Refusal unless
// the session is live and has its role. It sees what another process ended within
// identity.RevocationDelay, and what it started at once.
func (d *Directory) Identify(p identity.Principal) (identity.Principal, error) {
	s, _, err := d.session(p, identity.RevocationDelay)
	if identity.KindOf(err) == identity.Revoked {
		s, _, err = d.session(p, 0)
	}
	if err != nil {
		return p, err
	}
	p.Credential = s.credential
	p.Person, err = d.personOf(s, GrantOf(p))
	return p, err
}

func (d *Directory) personOf(s Session, g Grant) (string, error) {
	if s.User == "" {
		return d.ring.PersonID(domain.PersonProvider, g.Account)
	}
	return d.LoginID(s.User)
}
