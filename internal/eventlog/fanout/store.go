// Package fanout lets all readers in a process share one subscription to a remote event store.
//
// The subscription fills a window of the newest events, of bounded size, and never waits for a
// reader. Each subscriber has its own position and runs in its caller's goroutine. One that is
// inside the window reads from memory; one that is before it reads pages from the store until it
// has caught up. Reads of recent events (ReadAll, and parts of a stream) use the window too.
//
// The window only ever supplies events. Where the log or a stream ends is always asked of the
// wrapped store, and so is every read from the start. Package spool shares those reads.
package fanout

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

const (
	// windowBytes bounds the window. It holds about ten seconds of a busy ledger, the interval
	// at which checkpoints are signed and other nodes' keys are indexed.
	windowBytes = 32 << 20
	// concurrentReads bounds the subscribers that read from the store at the same time: far
	// below the 100 calls that KurrentDB allows on a connection.
	concurrentReads = 4
)

// Store is an event store whose subscribers share one subscription, which starts with the first
// of them. Writes, Head and Tail go straight to the wrapped store.
type Store struct {
	eventstore.Store
	life     *distant.Life
	capacity int           // of a window, in bytes
	slots    chan struct{} // one for each subscriber that is reading from the store

	starting chan struct{}          // held while the shared subscription is started
	window   atomic.Pointer[window] // nil: there is no shared subscription
	upstream sync.WaitGroup
	newest   atomic.Pointer[eventstore.Recorded]
}

var _ eventstore.Locator = (*Store)(nil)

// New wraps a store. Close closes both.
func New(inner eventstore.Store) *Store {
	return &Store{
		Store: inner, life: distant.NewLife(), capacity: windowBytes,
		slots: make(chan struct{}, concurrentReads), starting: make(chan struct{}, 1),
	}
}

// EventAt implements eventstore.Locator. It bypasses the window, since callers use it to find
// out whether the store still has an event.
func (s *Store) EventAt(ctx context.Context, at eventstore.Position) (eventstore.Recorded, error) {
	return eventstore.EventAt(ctx, s.Store, at)
}

// Newest is the event with the highest position that any shared subscription has received, or nil.
func (s *Store) Newest() *eventstore.Recorded { return s.newest.Load() }

// Close implements eventstore.Store.
func (s *Store) Close() error {
	s.life.End(s.upstream.Wait)
	return s.Store.Close()
}

// join returns the window of the shared subscription, and starts one at the tail if none runs.
func (s *Store) join(ctx context.Context) (*window, error) {
	if err := s.life.Enter(ctx); err != nil {
		return nil, err
	}
	defer s.life.Leave()
	ctx, cancel := s.life.Bound(ctx)
	defer cancel()
	if err := acquire(ctx, s.starting); err != nil {
		return nil, err
	}
	defer func() { <-s.starting }()
	if w := s.window.Load(); w != nil {
		return w, nil
	}
	tail, err := s.Tail(ctx)
	if err != nil {
		return nil, err
	}
	w := newWindow(tail, s.capacity)
	s.window.Store(w)
	s.upstream.Go(func() { s.fill(w, tail) })
	return w, nil
}

// fill runs the shared subscription. The stores ride out outages themselves, so an error is
// final: it ends the present subscribers, and the next one starts a new subscription.
func (s *Store) fill(w *window, after eventstore.Position) {
	ctx, cancel := s.life.Bound(context.Background())
	defer cancel()
	err := s.Store.Subscribe(ctx, after, eventstore.Filter{}, func(_ context.Context, n eventstore.Notice) error {
		if n.Kind == eventstore.EventNotice {
			e := clone(n.Event)
			if before := s.Newest(); before == nil || e.Position > before.Position {
				s.newest.Store(e)
			}
			w.add(e)
		}
		return nil
	})
	if ctx.Err() != nil {
		err = distant.ErrClosed
	}
	s.window.Store(nil)
	w.end(err)
}

func acquire(ctx context.Context, slots chan<- struct{}) error {
	select {
	case slots <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
