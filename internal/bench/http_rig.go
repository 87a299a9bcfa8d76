package bench

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections"
)

// HTTPRig is a ledger behind the product's own HTTP server on a loopback port: its
// log, key index, snapshots, vault, order facts and token ring are files, and its
// handler is the one that amends serve has, middleware, gate and rate limits
// included. The rates are high, so that they are counted and never met. The views
// are not followed: the service's rows include them.
type HTTPRig struct {
	*Rig
	Token  string // of a platform, which acts for the agents
	vault  *vault.Vault
	table  interface{ Close() error }
	views  *projections.DB
	server *httpServer
}

// headerTimeout outlasts a benchmark's setup, during which its connections are open but silent.
const headerTimeout = 10 * time.Minute

// unmet is a rate that is kept and that no caller here reaches.
var unmet = limit.Rate{Count: 1_000_000_000, Per: time.Second, Burst: 1_000_000_000}

// OpenHTTPRig makes a ledger in an empty directory of the operating system, as
// OpenRig does, and serves it.
func OpenHTTPRig(ctx context.Context, o RigOptions) (*HTTPRig, error) {
	inner, err := OpenRig(ctx, o)
	if err != nil {
		return nil, err
	}
	r := &HTTPRig{Rig: inner}
	if err := r.serve(ctx, o); err != nil {
		return nil, errors.Join(fmt.Errorf("serve the benchmark ledger: %w", err), r.Close())
	}
	return r, nil
}

func (r *HTTPRig) serve(ctx context.Context, o RigOptions) (err error) {
	if err := os.MkdirAll(o.Dir, 0o700); err != nil {
		return err
	}
	if r.vault, err = vault.Open(filepath.Join(o.Dir, "vault.db"), []byte("a key of thirty-two bytes, or so"), nil); err != nil {
		return err
	}
	table, err := orders.OpenFile(filepath.Join(o.Dir, "orders.db"))
	if err != nil {
		return err
	}
	r.table = table
	if r.views, err = projections.OpenMemory(projections.Options{}); err != nil {
		return err
	}
	runner, err := projections.NewRunner(r.Store, r.views, nil, projections.RunnerOptions{})
	if err != nil {
		return err
	}
	ring, err := identity.OpenRing(ctx, identity.RingOptions{Path: filepath.Join(o.Dir, "ring")})
	if err != nil {
		return err
	}
	if r.Token, _, err = ring.Issue(ctx, identity.Grant{Subject: "market", Role: domain.RolePlatform}); err != nil {
		return err
	}
	tokens, err := identity.NewVerifier(identity.Options{Ring: ring})
	if err != nil {
		return err
	}
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	server := api.New(api.Options{
		Ledger: r.Ledger, Store: r.Store, Views: r.views, Runner: runner, Vault: r.vault, Orders: table, Tokens: tokens,
		Limits: limit.New(limit.Config{Person: unmet, System: unmet, Merchant: unmet, Routes: limit.Defaults.Routes, Failed: limit.Defaults.Failed}),
		Gate:   limit.NewGate(0, 0, 0), Log: log, Version: "measured",
	})
	r.server, err = serveHTTP(&http.Server{Handler: server, ReadHeaderTimeout: headerTimeout, ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelInfo)})
	return err
}

// Close stops the server, the ledger and its parts. The files stay.
func (r *HTTPRig) Close() error {
	if r.server != nil {
		r.server.close()
	}
	var all error
	if r.views != nil {
		all = errors.Join(all, r.views.Close())
	}
	if r.table != nil {
		all = errors.Join(all, r.table.Close())
	}
	err := r.Rig.Close()
	if r.vault != nil {
		all = errors.Join(all, r.vault.Close())
	}
	return errors.Join(all, err)
}

// load opens connections that ask the rig for payouts.
func (r *HTTPRig) load(conns int) (*httpLoad, error) {
	return newHTTPLoad(r.server.addr, r.Token, conns, len(r.agents))
}
