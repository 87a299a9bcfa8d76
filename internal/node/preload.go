package node

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/readfloor"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// A node that joins running nodes loads the large merchants first. Until then it is not ready, and on
// standby, so the others keep those merchants' requests and payouts. Every node then keeps them current,
// because it may have to take them over.

// MerchantsCheck names the check that a node of a cluster has loaded the large merchants.
const MerchantsCheck = "merchants"

const (
	// largeMerchant is the number of events that a remote store sends in about a second. A request can
	// wait for fewer.
	largeMerchant = 5_000
	// preloadsAtOnce leaves the store capacity for the nodes that are serving.
	preloadsAtOnce = 4
	// catchUpAfter is how many of a large merchant's events a node may lack when it takes over.
	catchUpAfter = 200
	// catchUpEvery is short enough for the new events to be still in memory; see package fanout.
	catchUpEvery = time.Second
)

// planPreload must precede joining, or the node would be given work at once.
func (m *Node) planPreload() {
	m.preloading.Store(m.Runner != nil)
}

func (m *Node) startPreload() {
	if !m.preloading.Load() {
		return
	}
	m.preloading.Store(len(m.Members.Live()) > 1)
	m.Start("merchant loader", func(ctx context.Context) error {
		if m.preloading.Load() {
			m.preloadUntilDone(ctx)
		}
		m.preloading.Store(false)
		m.keepLoaded(ctx)
		return nil
	})
}

func (m *Node) preloadUntilDone(ctx context.Context) {
	reported := ""
	for err := m.preload(ctx); err != nil; err = m.preload(ctx) {
		if clock.Sleep(ctx, restartPause) != nil {
			return
		}
		if err.Error() != reported && !errors.Is(err, projections.ErrNotRunning) {
			reported = err.Error()
			slog.Warn("cluster: cannot load the large merchants yet; retrying", "error", err)
		}
	}
}

// keepLoaded follows the log until ctx ends, and folds a large merchant's new events whenever enough have come.
// A failure is tried again with the next tick.
func (m *Node) keepLoaded(ctx context.Context) {
	after, unfolded := m.startTail, map[string]int{}
	for range clock.Ticks(ctx, catchUpEvery) {
		for e, err := range m.Store.ReadAll(ctx, after, eventstore.Filter{}, 0) {
			if err != nil {
				break
			}
			after = e.Position
			if merchant, ok := domain.MerchantOfStream(e.Stream); ok && e.Revision >= largeMerchant {
				unfolded[merchant]++
			}
		}
		for merchant, n := range unfolded {
			if n >= catchUpAfter && m.preloadMerchant(ctx, merchant) == nil {
				delete(unfolded, merchant)
			}
		}
	}
}

// preload reads only the events after each large merchant's snapshot.
func (m *Node) preload(ctx context.Context) error {
	large, err := m.largeMerchants(ctx)
	if err != nil {
		return err
	}
	var loading errgroup.Group
	loading.SetLimit(preloadsAtOnce)
	for _, merchant := range large {
		loading.Go(func() error { return m.preloadMerchant(ctx, merchant) })
	}
	return loading.Wait()
}

// largeMerchants asks a view, because a search would download the log.
func (m *Node) largeMerchants(ctx context.Context) (large []string, _ error) {
	ctx = readfloor.With(ctx) // a view that is emptied for a rebuild must not pass for complete
	if err := m.Runner.WaitFor(ctx, m.startTail, wallet.Name); err != nil {
		return nil, err
	}
	balances := Pages(0, func(o projections.PageOptions) (projections.Page[wallet.Balance], error) {
		return wallet.Balances(ctx, m.DB, "", o)
	})
	for b, err := range balances {
		if err != nil {
			return nil, err
		}
		if b.Revision >= largeMerchant {
			large = append(large, b.Merchant)
		}
	}
	return large, nil
}

// preloadMerchant returns only errors that may pass: one damaged stream must not keep the node from
// serving all other merchants.
func (m *Node) preloadMerchant(ctx context.Context, merchant string) error {
	err := m.Ledger.View(ctx, merchant, func(*domain.Merchant) {})
	mayPass := errors.Is(err, eventstore.ErrUnavailable) || errors.Is(err, ledger.ErrBusy) || ctx.Err() != nil
	if err == nil || mayPass {
		return err
	}
	slog.Error("cluster: cannot load a merchant", "merchant", merchant, "error", err)
	return nil
}

// preloadChecks has a failed check while the node loads and another one can serve.
func (m *Node) preloadChecks() []types.Check {
	if !m.preloading.Load() || len(m.Members.Live()) < 2 {
		return nil
	}
	// It names no merchant, because /readyz needs no token.
	return []types.Check{{Name: MerchantsCheck, Detail: "this node is still loading the large merchants: amends doctor on it shows the progress"}}
}
