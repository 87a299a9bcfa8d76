// Package panel defines the links of the pay panel, which another site frames. The API issues them,
// package users stores their hashes, and the console serves the panel.
//
// A link has its code in the URL's fragment, which browsers send neither to servers nor in referrers.
// The browser that opens it generates a secret, and the two together are the panel's credential.
package panel

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/livemode"
)

// Path is the page that hosts frame.
const Path = "/console/panel"

// minSecret is 128 bits in hexadecimal.
const minSecret = 32

// Link is the content of a code. It is not signed: a code is valid only while its hash is stored.
type Link struct {
	Nonce  string
	Issued time.Time
	Mode   livemode.Mode

	Merchant string
	Role     domain.Role
	Account  string

	Order, External, Entry string
	Origin                 string // of the host page

	// By requested the link. Events name it as if it had sent the panel's requests itself.
	By  identity.Principal
	Via string // see domain.Meta

	Session string `json:",omitempty"` // the hash of the host's session, if it named one: see domain.NamedSession
}

// Code encodes the link.
func (l *Link) Code() (string, error) {
	b, err := json.Marshal(l)
	return base64.RawURLEncoding.EncodeToString(b), err
}

// Principal is who acts in the panel.
func (l *Link) Principal() identity.Principal {
	return identity.Principal{
		Role: l.Role, Merchant: l.Merchant, Subject: l.Account, Method: identity.MethodBuiltIn, IssuedAt: l.Issued,
		Person: l.By.Person, Credential: l.By.Credential,
	}
}

// Credential is what an open panel sends with every request.
type Credential struct {
	Code, Secret string
	Link         Link // decoded from Code
}

// ParseCredential reads CODE.SECRET. It does not verify it.
func ParseCredential(text string) (_ *Credential, ok bool) {
	var c Credential
	c.Code, c.Secret, _ = strings.Cut(text, ".")
	b, err := base64.RawURLEncoding.DecodeString(c.Code)
	return &c, err == nil && len(c.Secret) >= minSecret && json.Unmarshal(b, &c.Link) == nil
}

type credentialKey struct{}

// WithCredential authenticates the API requests of a context. The API accepts a panel's credential
// in no other way, so it is useless outside the console, which confines it to its order and ticket.
func WithCredential(ctx context.Context, c *Credential) context.Context {
	return context.WithValue(ctx, credentialKey{}, c)
}

// CredentialOf returns the context's credential, or nil.
func CredentialOf(ctx context.Context) *Credential {
	c, _ := ctx.Value(credentialKey{}).(*Credential)
	return c
}
