package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

// Follower is a dispatcher that says how far it is.
type Follower struct {
	Name  string
	Stats func() follow.Stats
	part  string // of StartOne; "" where each node has its own
}

// AtWork tells whether a dispatcher works here, and not on another node.
func (m *Node) AtWork(f Follower) bool { return f.part == "" || m.Members.Mine(f.part) }

// Start runs a part until the node closes. A part that ends before that takes
// the node with it: the log can't be followed any more.
func (m *Node) Start(name string, run func(context.Context) error) {
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		err := run(ctx)
		err = m.explain(ctx, err)
		for m.goesOn(ctx, err) {
			slog.Warn("restarting component: event store was unavailable", "part", name, "error", err)
			err = m.explain(ctx, run(ctx))
		}
		if ctx.Err() == nil {
			m.once.Do(func() {
				m.failure = fmt.Errorf("%s stopped: %w", name, err)
				close(m.failed)
			})
		}
	}()
	m.Closing.Add(name, func() error {
		stop()
		<-ended
		return nil
	})
}

// restartPause is between two tries of a part whose log is away.
const restartPause = time.Second

// explain returns the failure of the history check in place of a part's own, if there is one: to
// its readers, a log that went back in time looks corrupt.
func (m *Node) explain(ctx context.Context, err error) error {
	if lossguard.RemoteEngine(m.Store) == nil || m.guard == nil || ctx.Err() != nil || errors.Is(err, eventstore.ErrUnavailable) {
		return err
	}
	if cause := m.guard.Explain(ctx); errors.Is(cause, eventstore.ErrUnavailable) {
		return cause
	}
	return err
}

// goesOn tells whether a part that has ended is begun again: servers may come back, which
// files do not. A service stays up while its log is behind, and the part waits for that to end.
func (m *Node) goesOn(ctx context.Context, err error) bool {
	if lossguard.RemoteEngine(m.Store) == nil || ctx.Err() != nil || !errors.Is(err, eventstore.ErrUnavailable) {
		return false
	}
	if lossguard.IsMismatch(err) && !m.serves {
		return false
	}
	for clock.Sleep(ctx, restartPause) == nil {
		if !lossguard.IsMismatch(err) || m.guard.Err() == nil {
			return true
		}
	}
	return false
}

// Bound ends ctx when a part of the node has failed, with that as its cause.
func (m *Node) Bound(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	go func() {
		select {
		case <-m.failed:
			cancel(m.failure)
		case <-m.Store.Failed():
			cancel(m.Store.Err())
		case <-ctx.Done():
		}
	}()
	return ctx, func() { cancel(nil) }
}

// Follow starts a dispatcher that says how far it is.
func (m *Node) Follow(name string, run func(context.Context) error, stats func() follow.Stats) {
	m.Followers = append(m.Followers, Follower{name, stats, ""})
	m.Start(name, run)
}

// FollowOne is Follow for a dispatcher that one node at a time runs.
func (m *Node) FollowOne(name string, run func(context.Context) error, stats func() follow.Stats) {
	m.Followers = append(m.Followers, Follower{name, stats, name})
	m.StartOne(name, run)
}

// Failure is why the node has to end, nil as long as all parts work.
func (m *Node) Failure() error {
	select {
	case <-m.failed:
		return m.failure
	default:
		return m.Store.Err()
	}
}

// AtEnd closes something before the parts that are open already.
func (m *Node) AtEnd(name string, fn func() error) { m.Closing.Add(name, fn) }

// Close ends all parts in the opposite order of their start.
func (m *Node) Close() error { return m.Closing.Close() }
