package server

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
)

// webhooksPart names the task of delivering webhooks, which one node has at a time.
const webhooksPart = "webhooks"

// webhooks starts what tells merchants' programs. No payout needs it: where its file is damaged
// the service goes on without, and says so.
func (o *Options) webhooks(ctx context.Context, m *node.Node, h datadir.Home, ring *identity.Ring, wall clock.Clock) (*webhooks.Sender, error) {
	guard, err := callout.NewGuard(o.Config.Text("webhooks.networks"))
	if err != nil {
		return nil, problem.Usage("webhooks.networks: %v", err)
	}
	key, err := ring.Derive(webhooks.KeyPurpose)
	if err != nil {
		return nil, err
	}
	options := webhooks.Options{Store: m.Index, Views: m.DB, File: h.Webhooks(), Shared: m.Shared(), Key: key, Guard: guard, Clock: wall, Log: slog.Default()}
	logins := lazyLogins(m, h, ring, wall)
	options.AccessEnded = func(ctx context.Context, creator, merchant string) (bool, error) {
		d, err := logins(ctx)
		if err != nil {
			return false, err
		}
		return remaining.AccessEnded(d, creator, merchant)
	}
	creatorOf := func(ctx context.Context, merchant, id string) (string, error) {
		d, err := logins(ctx)
		if err != nil {
			return "", err
		}
		return remaining.CreatorInLog(ctx, m.Index, d, merchant, id)
	}
	if address := o.Config.Text("claims.webhook"); address != "" && m.Claims != nil {
		if options.ClaimAddress, err = guard.Address(address); err != nil {
			return nil, problem.Usage("claims.webhook: %v", err)
		}
		options.ClaimURL = m.Claims.URL
	}
	sender, err := openWebhooks(ctx, h, options)
	if err != nil {
		slog.Error("webhooks disabled until restart", "error", err)
		return nil, nil
	}
	m.AtEnd("file of webhooks", func() error { return errors.Join(h.NoteWebhooks(context.Background()), sender.Close()) })
	m.StartOne(webhooksPart, m.AfterRecovery(func(ctx context.Context) error {
		state, err := m.Ledger.Recovery(ctx)
		if err == nil && state.VoidAccess {
			err = sender.StopRestored(ctx, state.StartedAt)
		}
		if err != nil {
			return err
		}
		if err := sender.NameCreators(ctx, creatorOf); err != nil {
			slog.Warn("webhooks: older endpoints do not stop with their creator's access until the next start", "error", err)
		}
		return m.BackupGate.UnlessReplaced(sender.Run)(ctx)
	}))
	return sender, nil
}

// lazyLogins opens the logins when they are first needed, as the API does.
func lazyLogins(m *node.Node, h datadir.Home, ring *identity.Ring, wall clock.Clock) func(context.Context) (*users.Directory, error) {
	var opened atomic.Pointer[users.Directory]
	return func(ctx context.Context) (*users.Directory, error) {
		if opened.Load() == nil {
			stores, err := m.OpenUsers(ctx, h, ring)
			if err != nil {
				return nil, err
			}
			opened.Store(users.New(stores.Ring, stores.Users, stores.Attempts, wall))
		}
		return opened.Load(), nil
	}
}

// stoppedWebhooks is 0 unless this node delivers webhooks, since no other knows their states.
func stoppedWebhooks(m *node.Node, hooks *webhooks.Sender) int {
	if hooks == nil || !m.Members.Mine(webhooksPart) {
		return 0
	}
	return hooks.CountByState()[webhooks.Stopped]
}

// openWebhooks opens the file of webhooks, or begins it where there never was one.
func openWebhooks(ctx context.Context, h datadir.Home, o webhooks.Options) (*webhooks.Sender, error) {
	if lost, err := h.LostWebhooks(); err != nil || lost {
		return nil, datadir.LostError(h.Webhooks(), datadir.ErrWebhooksLost, err)
	}
	sender, err := webhooks.Open(ctx, o)
	if err != nil {
		return nil, err
	}
	if err := h.NoteWebhooks(ctx); err != nil {
		return nil, errors.Join(err, sender.Close())
	}
	return sender, nil
}
