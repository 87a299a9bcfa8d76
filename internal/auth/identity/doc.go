// Package identity tells who sends a request, by the bearer token in it: a JSON
// Web Token (RFC 7519) of the built-in issuer (Ring), or of an identity provider
// that speaks OpenID Connect (Provider).
//
// A token says as what somebody acts (the role) and for which merchant; an API key also
// has Abilities. What these allow is in package access. An agent's permissions and
// quotas are in the merchant's stream and are read there when a command is
// decided: a valid token alone never suffices, and a permission that was taken away
// counts at once, however long the token still lives.
//
// What is refused, and why, follows RFC 8725 (JSON Web Token Best Current
// Practices): the key decides the algorithm, never the token; keys come from where
// the configuration says, never from the token; issuer and audience are exact; a
// token without expiry, or with one that is too far away, is none.
//
// Every refusal has the same public text. Which check failed is for the log alone
// (Refusal.LogValue), since it tells an attacker what to try next.
package identity

import (
	"time"

	"github.com/amends-ledger/amends/domain"
)

const (
	// Leeway is how far the clocks of an issuer and of this machine may differ.
	// Machines that synchronise their time differ by less than a second; half a
	// minute also covers one that has just woken up.
	Leeway = 30 * time.Second
	// MaxTokenBytes bounds a token before anything of it is read. Providers that
	// list a person's groups come to some 4 KB; servers take 8 KB of one header.
	MaxTokenBytes = 8 << 10
	// MaxTTL bounds the life of every token, whoever issued it, except an API key that
	// lasts until it is revoked. For so long must a revocation be remembered.
	MaxTTL = 90 * 24 * time.Hour
)

// How a principal proved who it is.
const (
	MethodBuiltIn = "builtin" // a token of the Ring
	MethodLocal   = "local"   // the caller can write the ledger's folder (package identity never says this)
	// A token of a provider has the method "oidc:" and the provider's name.
	methodProvider = "oidc:"
)

// Principal is who sends a request.
type Principal struct {
	// Subject is the account: an agent's or owner's id in its merchant's stream, a
	// name of the platform's choice for the other roles. It is written into events,
	// so it must not be a personal value.
	Subject string
	// Role is platform, owner, agent, auditor, viewer, finance or processor.
	Role domain.Role
	// Merchant is the only merchant that the principal may name; empty for one of
	// the platform that is not bound to any. Owners and agents always have one.
	Merchant string
	// Method says how it was proved, Issuer by whom.
	Method, Issuer string
	// IssuedAt and ExpiresAt are the token's.
	IssuedAt, ExpiresAt time.Time
	// TokenID is the token's jti: always there for built-in tokens, optional
	// elsewhere.
	TokenID string
	// SecondFactorAt is when a second factor was proved, zero if none was.
	SecondFactorAt time.Time
	// Person and Credential are written into events: see domain.Meta.
	Person, Credential string
	// Abilities limit an API key. Other tokens have none.
	Abilities Abilities
}

// Actor is how the ledger knows the principal.
func (p Principal) Actor() domain.Actor { return domain.Actor{Role: p.Role, ID: p.Subject} }

// roles that a token can give. The others are parts of the product itself, which
// need no token.
var roles = []domain.Role{domain.RolePlatform, domain.RoleOwner, domain.RoleAgent, domain.RoleAuditor, domain.RoleViewer, domain.RoleFinance, domain.RoleProcessor}

// bound roles exist within a merchant only.
func bound(r domain.Role) bool { return r == domain.RoleOwner || r == domain.RoleAgent }
