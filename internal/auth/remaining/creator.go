package remaining

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/users"
)

// creator is the credential with which a webhook's address was chosen. It is stored with the webhook.
type creator struct {
	users.Grant
	Method    string             `json:"method"`
	Token     string             `json:"token,omitempty"`
	Issued    time.Time          `json:"issued"`
	Abilities identity.Abilities `json:"abilities,omitempty"`
}

// Creator describes a caller for AccessEnded. It is "" for the operator, who has no access to lose, and for an owner
// from an identity provider, who can log in again: a change of owner removes their webhooks.
func Creator(p identity.Principal) string {
	ownerFromProvider := p.Role == domain.RoleOwner && strings.HasPrefix(p.Person, domain.PersonProvider)
	if p.Subject == "" || ownerFromProvider {
		return ""
	}
	text, _ := json.Marshal(creator{users.GrantOf(p), p.Method, p.TokenID, p.IssuedAt, p.Abilities}) // a verified time can be encoded
	return string(text)
}

// AccessEnded reports whether the subject of a Creator has neither a token nor a login left for a merchant, or
// with "" for all merchants.
func AccessEnded(d *users.Directory, described, merchant string) (bool, error) {
	var c creator
	if err := json.Unmarshal([]byte(described), &c); err != nil {
		return false, fmt.Errorf("read the creator of a webhook: %w", err)
	}
	p := identity.Principal{Role: c.Role, Merchant: c.Merchant, Subject: c.Account, Method: c.Method, TokenID: c.Token, IssuedAt: c.Issued, Abilities: c.Abilities}
	if withdrawn, err := d.Ring().Withdrawn(p, merchant); !withdrawn {
		return false, err
	}
	hasLogin, err := d.HasLogin(c.Grant)
	return err == nil && !hasLogin, err
}
