package server

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"runtime/debug"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/node"
)

// Embedded returns the options of a service inside another program. The caller adds Home, Mount and Tell.
func Embedded(c *settings.Config) Options {
	store := datadir.Engine{Address: c.Text("store.url"), Credentials: c.Text("store.credentials"), CA: c.Text("store.ca")}
	return Options{
		Open:   node.Options{Store: store, Views: c.Text("views"), ClaimURL: c.Text("claims.url")},
		Config: c, Version: libraryVersion(), ExportFormats: ExportFormats,
		Listen: "127.0.0.1:0", Cert: c.Text("serve.tls_cert"), Key: c.Text("serve.tls_key"), // TLS is for nats.listen and claims.listen
		Front: func(s *Service, api http.Handler) (http.Handler, error) {
			return s.WithConsole(api, c.File.Logins, nil)
		},
	}
}

// libraryVersion is the version of this module that the program was built with.
func libraryVersion() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, module := range info.Deps {
			if module.Path == "github.com/amends-ledger/amends" {
				return module.Version
			}
		}
	}
	return "development"
}

// EmbeddedToken returns a token for the embedding program. With it the program is
// authorized like a remote one, and not like the operator at the data directory's socket. The token
// never leaves the process, so it is not listed.
func (s *Service) EmbeddedToken(role domain.Role, subject string) (string, error) {
	const name = "embedded"
	now := cmp.Or[clock.Clock](s.clock, clock.Real{}).Now().Truncate(time.Second)
	return s.ring.Sign(identity.Principal{Role: role, Subject: subject, TokenID: name, IssuedAt: now, ExpiresAt: now.Add(time.Hour)})
}

func (o *Options) embedded() bool { return o.Mount != nil }

// rates leaves out the limits on all requests under a program's clock, which may stand still: a
// test would wait for them for ever.
func (o *Options) rates() limit.Config {
	c := o.Config.Rates()
	if o.embedded() && o.Open.Clock != nil {
		return limit.Config{Routes: c.Routes, Failed: c.Failed}
	}
	return c
}

// idleListener is the listener of an embedded service: it has no port and accepts nothing.
type idleListener struct {
	open  context.Context
	close context.CancelFunc
}

func newIdleListener() *idleListener {
	open, cancel := context.WithCancel(context.Background())
	return &idleListener{open, cancel}
}

// Accept implements net.Listener.
func (l *idleListener) Accept() (net.Conn, error) {
	<-l.open.Done()
	return nil, net.ErrClosed
}

// Close implements net.Listener.
func (l *idleListener) Close() error {
	l.close()
	return nil
}

// Addr implements net.Listener.
func (*idleListener) Addr() net.Addr { return &net.UnixAddr{Net: "unix", Name: "embedded"} }
