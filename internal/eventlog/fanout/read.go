package fanout

import (
	"context"
	"iter"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

// ReadAll implements eventstore.Store. It yields what the window has and asks the store for the
// rest, so it never waits for the subscription and misses no acknowledged write.
func (s *Store) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		at, left := after, limit
		for e := range s.recent(ctx, after) {
			at = e.Position
			if !distant.Matches(f, e) {
				continue
			}
			if !yield(*e, nil) || left == 1 {
				return
			}
			left = max(left-1, 0)
		}
		s.Store.ReadAll(ctx, at, f, left)(yield)
	}
}

// Received reports whether the window has an event at a position. It never calls the store.
func (s *Store) Received(at eventstore.Position) (found bool) {
	if w := s.window.Load(); w != nil {
		w.mu.RLock()
		defer w.mu.RUnlock()
		_, found = w.search(at)
	}
	return found
}

// recent yields the events after a position that the window has at the time of the call. It
// stops early if they are evicted, or if ctx or the store ends: the store reports that.
func (s *Store) recent(ctx context.Context, after eventstore.Position) iter.Seq[*eventstore.Recorded] {
	return func(yield func(*eventstore.Recorded) bool) {
		w := s.window.Load()
		if w == nil || after == 0 {
			return
		}
		var p page
		for at, left := after, w.ahead(after); left > 0; left -= len(p.events) {
			if p = w.after(at, p.events); p.evicted || s.life.Open(ctx) != nil {
				return
			}
			for _, e := range p.events {
				if at = e.Position; !yield(e) {
					return
				}
			}
		}
	}
}

// ReadStream implements eventstore.Store. The window serves those who look up a few recent
// events, as dispatchers and webhooks do. A read to the end of a stream goes to the store: the
// ledger decides by it, and checks with it that the store still has what was folded.
func (s *Store) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	w := s.window.Load()
	if w == nil || from <= 0 || !o.Backwards && o.Limit == 0 {
		return s.Store.ReadStream(ctx, stream, from, o)
	}
	step := int64(1)
	if o.Backwards {
		step = -1
	}
	return func(yield func(eventstore.Recorded, error) bool) {
		next, rest := from, o
		for ; next >= 0; next += step {
			e := w.event(stream, next)
			if e == nil || s.life.Open(ctx) != nil {
				s.Store.ReadStream(ctx, stream, next, rest)(yield)
				return
			}
			if !yield(*e, nil) || rest.Limit == 1 {
				return
			}
			rest.Limit = max(rest.Limit-1, 0)
		}
	}
}
