package demo

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/node"
)

// Login is somebody whom the demo has a token for, in a file that curl -H @FILE takes.
type Login struct {
	File string

	name  string
	grant identity.Grant
}

// Logins are one of each role that people have.
func Logins(h datadir.Home) []Login {
	all := []Login{
		{name: "agent", grant: identity.Grant{Role: domain.RoleAgent, Subject: Agent, Merchant: Shop}},
		{name: "owner", grant: identity.Grant{Role: domain.RoleOwner, Subject: Owner, Merchant: Shop}},
		{name: "platform", grant: identity.Grant{Role: domain.RolePlatform, Subject: "demo"}},
		{name: "auditor", grant: identity.Grant{Role: domain.RoleAuditor, Subject: "demo"}},
	}
	for i := range all {
		all[i].File = filepath.Join(LoginFolder(h), all[i].name)
	}
	return all
}

// LoginFolder holds the file of each login.
func LoginFolder(h datadir.Home) string { return filepath.Join(string(h), "logins") }

const (
	// enough is how long a token of an earlier demo must still live to be kept.
	enough = time.Hour
	// authorization is what each file holds, before the token.
	authorization = "Authorization: Bearer "
)

// WriteLogins makes sure that every login has a token that lives for a while. No clock is the
// machine's.
func WriteLogins(ctx context.Context, h datadir.Home, by clock.Clock) error {
	ring, err := h.OpenRing(ctx, by)
	if err != nil {
		return err
	}
	tokens, err := identity.NewVerifier(identity.Options{Ring: ring, Clock: by})
	if err != nil {
		return err
	}
	now := time.Now()
	if by != nil {
		now = by.Now()
	}
	if err := os.MkdirAll(LoginFolder(h), 0o700); err != nil {
		return err
	}
	for _, l := range Logins(h) {
		old, err := os.ReadFile(l.File)
		if err == nil {
			p, bad := tokens.Verify(ctx, strings.TrimSpace(strings.TrimPrefix(string(old), authorization)))
			if bad == nil && p.ExpiresAt.After(now.Add(enough)) {
				continue
			}
		}
		token, _, err := ring.Issue(ctx, l.grant)
		if err != nil {
			return err
		}
		if err := os.WriteFile(l.File, []byte(authorization+token+"\n"), 0o600); err != nil {
			return err
		}
	}
	return nil
}

// Pages are who can log in with one click, in the demo and on this machine alone, and which
// order can be paid for next.
func Pages(h datadir.Home, m *node.Node) *shell.Demo {
	demo := &shell.Demo{
		Inbox: InboxPath, Sample: Shop,
		Local: func(r *http.Request) bool { return local(r.RemoteAddr) && localName(r.Host) },
		Order: func(ctx context.Context, merchant string) string {
			n, err := NextOrder(ctx, m)
			if err != nil || merchant != Shop {
				return ""
			}
			return Order(n)
		},
	}
	for _, l := range Logins(h) {
		demo.Logins = append(demo.Logins, shell.DemoLogin{Name: l.name, Role: string(l.grant.Role), Token: l.token})
	}
	return demo
}

// token reads the token of a login.
func (l *Login) token(context.Context) (string, error) {
	b, err := os.ReadFile(l.File)
	return strings.TrimSpace(strings.TrimPrefix(string(b), authorization)), err
}
