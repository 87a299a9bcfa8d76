package level

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/ledger"
)

// Gate raises an open ledger's level before a feature needs it.
type Gate struct {
	Clock   clock.Clock // nil: no other release can open this ledger
	Ledger  *ledger.Ledger
	Store   eventstore.Store
	Keys    *keyindex.Index
	Members *members.Group // nil without a cluster
	raised  atomic.Bool
}

// Reached reports whether older releases are shut out.
func (g *Gate) Reached() bool {
	return g.Clock == nil || g.raised.Load() || g.Ledger.Level() >= domain.Level
}

// Permit is ledger.Options.Permit.
func (g *Gate) Permit(ctx context.Context, events []domain.Event) error {
	if g.Reached() {
		return nil
	}
	return g.require(ctx, Of(events))
}

// Require is for a feature outside the log that an older release would ignore. It shuts such
// releases out, or fails with ledger.ErrUpgradePending while one runs.
func (g *Gate) Require(ctx context.Context, feature string) error {
	return g.require(ctx, Need{Level: domain.Level, Feature: feature})
}

func (g *Gate) require(ctx context.Context, need Need) error {
	if need.Level == 0 || g.Reached() {
		return nil
	}
	if old, found := g.OlderNode(); found {
		if old.Level >= need.Level {
			return nil
		}
		return fmt.Errorf("%s: %w: node %s runs an older release, which would ignore it", need.Feature, ledger.ErrUpgradePending, old.ID)
	}
	token := g.Keys.Begin()
	keys, err := Raise(ctx, g.Store, g.Clock.Now())
	if err = errors.Join(err, g.Keys.End(token, keys, 0)); err != nil {
		return err
	}
	g.raised.Store(true)
	return nil
}

// OlderNode returns the node with the oldest release, if that is older than this one. A node that
// has just stopped counts, because shutting it out during a restart cannot be undone.
func (g *Gate) OlderNode() (oldest members.Member, found bool) {
	oldest.Level = domain.Level
	for _, other := range g.Members.Recent() {
		if other.Level < oldest.Level {
			oldest, found = other, true
		}
	}
	return oldest, found
}
