package node

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/upgrade"
)

// upgradeRetry spaces the attempts after a failure, because each reads the log.
const upgradeRetry = 10 * time.Second

// Upgrade shuts older releases out once none has been seen for four seconds, and then gives the ledger
// the protections that they lacked. A service calls it once it has started, so that one which fails to
// start can still be rolled back.
func (m *Node) Upgrade(ctx context.Context) {
	raised := m.raiseLevel(ctx)
	if raised && m.protect(ctx) {
		return
	}
	m.Start("upgrade", func(ctx context.Context) error {
		defer func() { <-ctx.Done() }()
		if !raised {
			for range clock.Ticks(ctx, members.DefaultEvery) {
				raised = m.raiseLevel(ctx)
				if raised {
					slog.Info("upgrade: finished; older releases can no longer write")
					break
				}
			}
			if !raised || m.protect(ctx) {
				return nil
			}
		}
		for range clock.Ticks(ctx, upgradeRetry) {
			if m.protect(ctx) {
				break
			}
		}
		return nil
	})
}

func (m *Node) raiseLevel(ctx context.Context) (done bool) {
	if m.Level.Reached() {
		return true
	}
	tail, err := m.Store.Tail(ctx)
	if err == nil && tail == 0 { // nothing to protect yet; the first event that needs the level raises it
		return true
	}
	if _, found := m.Level.OlderNode(); found || m.Members.Lost() {
		return false
	}
	if m.Ledger.Level() > 0 && m.Members.JustJoined() { // a node of the release that recorded it may be restarting
		return false
	}
	err = m.Clock()
	if err == nil {
		err = m.Level.Require(ctx, "this release")
	}
	if err != nil {
		slog.Debug("upgrade: cannot raise the ledger's level yet", "error", err)
	}
	return err == nil
}

// protect applies the ledger's upgrade.Plan, if it has one.
func (m *Node) protect(ctx context.Context) (done bool) {
	plan, err := upgrade.Read(ctx, m.Store)
	if err == nil && plan != nil {
		err = plan.Apply(ctx, m.Ledger, m.giveOrders)
	}
	if err != nil {
		slog.Warn("upgrade: cannot add the default protections yet", "error", err)
		return false
	}
	if plan != nil {
		for _, r := range plan.Policies {
			slog.Info("upgrade: published default protections", "policy", r.Was.Name, "changes", policy.Diff("en", r.Was.Policy, r.Next))
		}
	}
	return true
}

// giveOrders is upgrade.GiveOrders. The service may not have opened the orders yet.
func (m *Node) giveOrders(ctx context.Context, merchant string, limits *domain.Policy) (err error) {
	var table *orders.File
	switch {
	case m.shared != nil:
		table, err = orders.OpenShared(ctx, m.shared, "")
	case m.home == "": // in memory
		return nil
	default:
		table, err = m.home.OpenOrders(ctx, m.Store)
		if err == nil {
			defer func() { err = errors.Join(err, table.Close()) }()
		}
	}
	if err != nil {
		return err
	}
	given, err := table.GiveShared(ctx, merchant, limits)
	if err != nil {
		return err
	}
	left, err := table.CountShared(ctx)
	if given+left > 0 {
		slog.Info("upgrade: gave the shared orders to the only merchant", "merchant", merchant, "given", given, "still_shared", left)
	}
	return err
}
