package users

import (
	"context"
	"crypto/rand"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/panel"
)

const (
	// panelLinkTTL is enough for a host page to load.
	panelLinkTTL = 5 * time.Minute
	// panelTTL is enough for a conversation with a customer.
	panelTTL = time.Hour
	// Beyond these limits the oldest panel ends.
	maxPanels        = 10_000
	maxAccountPanels = 20
)

// storedPanel is a link to a pay panel, and after its first use the panel's session.
type storedPanel struct {
	Hash    string    `json:"hash"`             // of the code
	Holder  string    `json:"holder,omitempty"` // hash of the secret of the browser that opened it
	Account string    `json:"account"`          // only for maxAccountPanels
	Expires time.Time `json:"expires"`
}

// AddPanel returns the code of a new link, and the time until which it can be opened.
func (d *Directory) AddPanel(ctx context.Context, l panel.Link) (code string, expires time.Time, err error) {
	g := GrantOf(l.Principal())
	l.Nonce = rand.Text()
	if l.Issued, err = d.issueTime(g); err != nil {
		return "", time.Time{}, err
	}
	if code, err = l.Code(); err != nil {
		return "", time.Time{}, err
	}
	p := storedPanel{Hash: hashCode(code), Account: g.key(), Expires: d.panelExpiry(&l, panelLinkTTL)}
	return code, p.Expires, d.change(ctx, func(c *content) error { c.addPanel(p); return nil })
}

// panelExpiry keeps a panel from outliving the token that requested it.
func (d *Directory) panelExpiry(l *panel.Link, ttl time.Duration) time.Time {
	expires := d.clock.Now().UTC().Add(ttl).Truncate(time.Second)
	if limit := l.By.ExpiresAt; !limit.IsZero() && limit.Before(expires) {
		return limit
	}
	return expires
}

func (c *content) addPanel(p storedPanel) {
	var own []int
	for i, other := range c.Panels {
		if other.Account == p.Account {
			own = append(own, i)
		}
	}
	if len(own) >= maxAccountPanels {
		c.Panels = slices.Delete(c.Panels, own[0], own[0]+1)
	}
	c.Panels = append(c.Panels[max(0, len(c.Panels)+1-maxPanels):], p)
}

// UsePanel returns a *identity.Refusal unless the credential is valid. The first use of a link binds
// it to that credential's secret, so the browser can retry and nobody else can open it.
func (d *Directory) UsePanel(ctx context.Context, k *panel.Credential) error {
	err := d.bindPanel(ctx, k)
	if err != nil && identity.KindOf(err) == "" {
		return &identity.Refusal{Kind: identity.Unavailable, Detail: "cannot read or store the panels", Err: err}
	} else if err != nil {
		return err
	}
	if err := d.ring.CheckRevoked(k.Link.Principal()); err != nil {
		return err
	}
	if IsSession(k.Link.By) {
		_, err := d.Identify(k.Link.By)
		return err
	}
	return d.ring.CheckRevoked(k.Link.By)
}

func (d *Directory) bindPanel(ctx context.Context, k *panel.Credential) error {
	hash, holder, now := hashCode(k.Code), hashCode(k.Secret), d.clock.Now()
	usable := func(p storedPanel) bool {
		return p.Hash == hash && now.Before(p.Expires) && (p.Holder == "" || p.Holder == holder)
	}
	bound := func(p storedPanel) bool { return usable(p) && p.Holder != "" }
	invalid := &identity.Refusal{Kind: identity.Revoked, Detail: "the panel's link is invalid, expired or already used"}

	c, err := d.read(identity.RevocationDelay)
	if err == nil && !slices.ContainsFunc(c.Panels, bound) {
		c, err = d.read(0) // another node may have just stored it
	}
	switch {
	case err != nil, slices.ContainsFunc(c.Panels, bound):
		return err
	case !slices.ContainsFunc(c.Panels, usable): // an invalid code must not cost a write lock
		return invalid
	}
	return d.change(ctx, func(c *content) error {
		i := slices.IndexFunc(c.Panels, usable)
		if i < 0 {
			return invalid
		}
		c.Panels[i].Holder, c.Panels[i].Expires = holder, d.panelExpiry(&k.Link, panelTTL)
		return nil
	})
}
