package projections

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
)

// bridgeInterval is how often a bridge looks whether the database's views have caught up.
const bridgeInterval = time.Second

// bridge is a private copy of the views, which serves readers in place of a database's.
type bridge struct {
	*Runner
	ending atomic.Bool  // readers wait for both, since either may serve their next query
	inUse  sync.RWMutex // readers hold it, so that the copy outlasts their queries
}

// Bridge keeps reads current while the runner's database has the views of another release, and
// while they are rebuilt. From this call on, the runner and its database serve readers from a copy
// in the SQLite file at path. The caller must call run once: it builds and maintains the copy, and
// deletes it when the database's views have caught up or ctx ends.
func (r *Runner) Bridge(path string) (run func(context.Context) error, err error) {
	db, err := OpenSQLite(path, Options{Renew: true})
	if err != nil {
		return nil, err
	}
	o := r.o
	o.Applied = nil
	o.Log = o.Log.With("copy", path)
	runner, err := NewRunner(r.store, db, r.views, o)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	b := &bridge{Runner: runner}
	r.db.bridge.Store(b)
	return func(ctx context.Context) error {
		maintaining, stop := context.WithCancel(ctx)
		defer stop()
		var wg sync.WaitGroup
		var failure error
		wg.Go(func() {
			defer stop()
			failure = b.Run(maintaining)
		})
		r.awaitOwnViews(maintaining, b)
		r.db.bridge.Store(nil)
		b.inUse.Lock()
		defer b.inUse.Unlock()
		stop()
		wg.Wait()
		return errors.Join(failure, db.Close(), removeSQLite(path))
	}, nil
}

// awaitOwnViews returns when the database's views can serve readers without any of them missing
// an event that it has waited for, or when ctx ends.
func (r *Runner) awaitOwnViews(ctx context.Context, b *bridge) {
	var goal eventstore.Position
	for range clock.Ticks(ctx, bridgeInterval) {
		lag, _ := r.lag(goal, nil)
		if goal > 0 && lag == nil && !r.ownRebuilding() { // they are at most one interval behind
			b.ending.Store(true)
			if r.reachTail(ctx) == nil {
				return
			}
			b.ending.Store(false)
		}
		if tail, err := r.store.Tail(ctx); err == nil {
			goal = tail
		}
	}
}

// reachTail waits briefly for the database's own views.
func (r *Runner) reachTail(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, bridgeInterval)
	defer cancel()
	tail, err := r.store.Tail(ctx)
	if err != nil {
		return err
	}
	return r.waitFor(ctx, tail, nil)
}

// enterBridge returns the bridge that serves readers, or nil. The caller must leave it.
func (db *DB) enterBridge() *bridge {
	b := db.bridge.Load()
	if b == nil || !b.inUse.TryRLock() { // it is being deleted
		return nil
	}
	if db.bridge.Load() != b { // it was deleted meanwhile
		b.leave()
		return nil
	}
	return b
}

func (b *bridge) leave() { b.inUse.RUnlock() }

// wait is WaitFor on a bridge. done is false if the database's own views must reach the position too.
func (b *bridge) wait(ctx context.Context, position eventstore.Position, views []string) (done bool, err error) {
	defer b.leave()
	err = b.WaitFor(ctx, position, views...)
	return err != nil || !b.ending.Load(), err
}

// describe returns the status of the copy, with that of the database's views as a rebuild beside it.
func (b *bridge) describe(ctx context.Context, own []Status) ([]Status, error) {
	all, err := b.Status(ctx)
	for i := range all {
		s := &all[i]
		s.Rebuilt = own[i].Position
		switch {
		case s.Why != "":
		case own[i].Why != "":
			s.Why = fmt.Sprintf("%s; in the database: %s", servedByCopy, own[i].Why)
		default:
			s.Why = servedByCopy
		}
	}
	return all, err
}

const servedByCopy = "this node serves its own copy until the upgrade is finished"
