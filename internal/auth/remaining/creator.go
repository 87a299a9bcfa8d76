package remaining

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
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

// CreatorInLog is the Creator of a webhook that was stored without one, by who the log says chose its address. It is
// "" if they have no access now: that may have been a rotation, which ended nothing at the time.
func CreatorInLog(ctx context.Context, log eventstore.Store, d *users.Directory, merchant, id string) (string, error) {
	by, err := whoChose(ctx, log, merchant, id)
	actor := by.Actor
	if by.Via != "" {
		actor = domain.ParseActor(by.Via)
	}
	if err != nil || actor.ID == "" || by.Person == domain.PersonOperator || strings.HasPrefix(by.Person, domain.PersonProvider) {
		return "", err
	}
	tokens, err := d.Ring().Tokens()
	if err != nil {
		return "", err
	}
	for _, t := range slices.Backward(tokens) {
		if t.State == "live" && t.Role == actor.Role && t.Subject == actor.ID && covers(t.Merchant, merchant) {
			return Creator(identity.Principal{
				Role: t.Role, Merchant: t.Merchant, Subject: t.Subject, Method: identity.MethodBuiltIn, TokenID: t.ID, IssuedAt: t.Issued.Issued, Abilities: t.Abilities(),
			}), nil
		}
	}
	members, err := d.Members("")
	for _, m := range members {
		if m.User != "" && m.Role == actor.Role && m.Account == actor.ID && covers(m.Merchant, merchant) {
			return Creator(identity.Principal{Role: m.Role, Merchant: m.Merchant, Subject: m.Account, Method: identity.MethodBuiltIn}), nil
		}
	}
	return "", err
}

// whoChose returns the metadata of the event that last set a webhook's address; the zero value if there is none.
func whoChose(ctx context.Context, log eventstore.Store, merchant, id string) (by domain.Meta, _ error) {
	events := logindex.Read(ctx, log, domain.MerchantStream(merchant), 0, eventtypes.Of(domain.WebhookAdded{}, domain.WebhookChanged{}))
	if merchant == "" {
		events = log.ReadStream(ctx, domain.AccessStream, 0, eventstore.ReadOptions{})
	}
	for rec, err := range events {
		if err != nil {
			return by, err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		chose := false
		switch e := event.(type) {
		case domain.WebhookAdded:
			chose = e.Webhook == id
		case domain.WebhookChanged:
			chose = e.Webhook == id
		case domain.AccessChanged:
			chose = strings.HasPrefix(e.ID, "events/"+id+"@")
		}
		if chose {
			by, _, err = domain.DecodeMeta(rec.Meta)
		}
		if err != nil {
			return by, err
		}
	}
	return by, nil
}
