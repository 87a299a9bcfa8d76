package domain

import "strings"

// The forms of Meta.Person: PersonOperator, or one of the prefixes and an ID.
const (
	PersonOperator = "operator" // whoever can write the data directory
	PersonLogin    = "login:"   // a keyed hash of the login's name
	PersonProvider = "idp:"     // a keyed hash of an identity provider's subject
	PersonToken    = "token:"   // the ID of an API token
	PersonJob      = "job:"     // the name of a scheduled job that acts as the platform
)

// individual returns person if it stands for one human, and "" otherwise. The operator and a
// platform's token act for many people, whom the ledger can tell apart only by their accounts.
func individual(person string) string {
	if strings.HasPrefix(person, PersonLogin) || strings.HasPrefix(person, PersonProvider) {
		return person
	}
	return ""
}

// CredentialKind says how somebody else gave an actor access.
type CredentialKind string

// The kinds of Credential.
const (
	CredentialReset     CredentialKind = "reset"     // created the link that set the login's password
	CredentialReinvited CredentialKind = "reinvited" // issued a new invitation for a role that had a login before
	CredentialToken     CredentialKind = "token"     // issued the token
)

// Credential is the parsed form of Meta.Credential. Whoever it names has seen the secret that gave
// the actor access, and so could have acted in the actor's place.
type Credential struct {
	Kind   CredentialKind
	Person string // as Meta.Person; "" if it is not known
	By     Actor
}

// String returns the form that Meta.Credential has.
func (c Credential) String() string {
	if c.Kind == "" {
		return ""
	}
	return string(c.Kind) + " " + c.Person + " " + c.By.String()
}

// ParseCredential reads Meta.Credential. It returns false for an empty or malformed one.
func ParseCredential(s string) (Credential, bool) {
	parts := strings.SplitN(s, " ", 3)
	if len(parts) < 3 || parts[0] == "" || parts[2] == "" {
		return Credential{}, false
	}
	return Credential{CredentialKind(parts[0]), parts[1], ParseActor(parts[2])}, true
}
