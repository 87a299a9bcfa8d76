package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/level"
	"github.com/amends-ledger/amends/internal/app/members"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/ledger"
)

// levelState is what a node knows of the ledger's level.
type levelState struct {
	clock  clock.Clock // nil: no other release can open this ledger
	raised atomic.Bool
}

func (m *Node) atLevel() bool {
	return m.level.clock == nil || m.level.raised.Load() || m.Ledger.Level() >= domain.Level
}

// permit is ledger.Options.Permit.
func (m *Node) permit(ctx context.Context, events []domain.Event) error {
	if m.atLevel() {
		return nil
	}
	return m.require(ctx, level.Of(events))
}

// RequireLevel is for a feature outside the log that an older release would ignore. It shuts such
// releases out, or fails with ledger.ErrUpgradePending while one runs.
func (m *Node) RequireLevel(ctx context.Context, feature string) error {
	return m.require(ctx, level.Need{Level: domain.Level, Feature: feature})
}

func (m *Node) require(ctx context.Context, need level.Need) error {
	if need.Level == 0 || m.atLevel() {
		return nil
	}
	if old, found := m.OlderNode(); found {
		if old.Level >= need.Level {
			return nil
		}
		return fmt.Errorf("%s: %w: node %s runs an older release, which would ignore it", need.Feature, ledger.ErrUpgradePending, old.ID)
	}
	token := m.Keys.Begin()
	keys, err := level.Raise(ctx, m.guard.writer(), m.level.clock.Now())
	if err = errors.Join(err, m.Keys.End(token, keys, 0)); err != nil {
		return err
	}
	m.level.raised.Store(true)
	return nil
}

// OlderNode returns the running node with the oldest release, if that is older than this one.
func (m *Node) OlderNode() (oldest members.Member, found bool) {
	oldest.Level = domain.Level
	for _, other := range m.Members.Live() {
		if other.Level < oldest.Level {
			oldest, found = other, true
		}
	}
	return oldest, found
}

// RaiseLevel shuts older releases out as soon as none runs. A service calls it once it has started,
// so that one which fails to start can still be rolled back.
func (m *Node) RaiseLevel(ctx context.Context) {
	try := func(ctx context.Context) (done bool) {
		tail, err := m.Store.Tail(ctx)
		if err == nil && tail == 0 { // nothing to protect yet; the first event that needs the level raises it
			return true
		}
		if _, found := m.OlderNode(); found || m.Members.Lost() {
			return false
		}
		if err = m.Clock(); err == nil {
			err = m.RequireLevel(ctx, "this release")
		}
		if err != nil {
			slog.Debug("upgrade: cannot raise the ledger's level yet", "error", err)
		}
		return err == nil
	}
	if m.atLevel() || try(ctx) {
		return
	}
	m.Start("upgrade", func(ctx context.Context) error {
		for range clock.Ticks(ctx, members.DefaultEvery) {
			if try(ctx) {
				slog.Info("upgrade: finished; older releases can no longer write")
				break
			}
		}
		<-ctx.Done()
		return nil
	})
}
