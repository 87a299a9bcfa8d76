package node

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/projections"
)

const (
	// statusInterval is how old the remembered status can be when an election starts.
	statusInterval = time.Second
	// statusTimeout ends a refresh that the store has lost with its leader.
	statusTimeout = 2 * time.Second
	// probeWait keeps a readiness check below one second, the default timeout of many probes.
	probeWait = 500 * time.Millisecond
)

// statusSource is Runner.Status, which needs an answer from the store's leader.
type statusSource func(context.Context) ([]projections.Status, error)

// recentStatus remembers the status of the views, so that a node stays as ready as it was while a
// remote store elects a leader. Requests wait for that, on this node as on any other.
type recentStatus struct {
	last atomic.Pointer[datedStatus] // nil: nothing is remembered, because the store has no elections
}

type datedStatus struct {
	views []projections.Status
	at    time.Time
}

// TolerateElections makes Ready accept a remote store that is silent for less than members.ElectionGrace.
func (m *Node) TolerateElections() {
	if m.Store.Caps().Shared {
		m.status.last.Store(&datedStatus{})
		m.Start("readiness", func(ctx context.Context) error { return m.status.refresh(ctx, m.Runner.Status) })
	}
}

// refresh runs until ctx ends, so that the grace does not depend on how often the node is probed.
func (r *recentStatus) refresh(ctx context.Context, source statusSource) error {
	for {
		once, cancel := context.WithTimeout(ctx, statusTimeout)
		_, _ = r.fetch(once, source) // read reports a lasting failure
		cancel()
		if err := clock.Sleep(ctx, statusInterval); err != nil {
			return err
		}
	}
}

func (r *recentStatus) fetch(ctx context.Context, source statusSource) ([]projections.Status, error) {
	views, err := source(ctx)
	if err == nil {
		r.last.Store(&datedStatus{views, time.Now()})
	}
	return views, err
}

// read returns the current status, or a recent one if the store is silent.
func (r *recentStatus) read(ctx context.Context, source statusSource) ([]projections.Status, error) {
	last := r.last.Load()
	if last == nil {
		return source(ctx)
	}
	if time.Since(last.at) >= members.ElectionGrace {
		return r.fetch(ctx, source)
	}
	ctx, cancel := context.WithTimeout(ctx, probeWait)
	defer cancel()
	views, err := r.fetch(ctx, source)
	if err == nil || lossguard.IsMismatch(err) {
		return views, err
	}
	if ctx.Err() != nil || errors.Is(err, eventstore.ErrUnavailable) {
		return last.views, nil
	}
	return nil, err
}
