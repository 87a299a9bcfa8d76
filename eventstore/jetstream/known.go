package jetstream

import (
	"context"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

const (
	// maxTails bounds the streams whose end is remembered. A forgotten one costs a question.
	maxTails = 100_000
)

// tails remembers where streams end. It may be late, since others write too: a server
// refuses what does not follow.
type tails struct {
	mu sync.Mutex
	of map[string]tail
}

func newTails() *tails { return &tails{of: map[string]tail{}} }

func (t *tails) get(stream string) (tail, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	at, ok := t.of[stream]
	return at, ok
}

func (t *tails) learn(stream string, at tail) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if old, ok := t.of[stream]; ok && old.seq > at.seq {
		return
	}
	if len(t.of) >= maxTails {
		for name := range t.of {
			delete(t.of, name)
			break
		}
	}
	t.of[stream] = at
}

// advance updates a remembered end from a message that was read. A leader that has dropped the
// message would accept an append in its place.
func (t *tails) advance(f *frame) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if old, ok := t.of[f.stream]; ok && old.seq < f.seq {
		t.of[f.stream] = tail{seq: f.seq, first: f.first, revision: f.last()}
	}
}

func (t *tails) forget(stream string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.of, stream)
}

// find looks for the events of a write in a stream that ends at t.
func (s *Store) find(ctx context.Context, w *eventstore.Write, t tail) (int64, error) {
	return s.ids.Find(w, t.revision, func(from int64) distant.Reading { return s.reading(ctx, w.Stream, t, from, t.revision) })
}

// resolve answers a write whose condition does not hold.
func (s *Store) resolve(ctx context.Context, w *eventstore.Write, t tail) (eventstore.Commit, error) {
	return distant.Resolve(w, t.revision, func() (int64, error) { return s.find(ctx, w, t) }, func(from int64) distant.Reading {
		return s.reading(ctx, w.Stream, t, from, min(t.revision, from+int64(len(w.Events))-1))
	})
}

func (s *Store) reading(ctx context.Context, stream string, t tail, from, to int64) distant.Reading {
	return func(each func(eventstore.Recorded) bool) error { return s.writes.span(ctx, stream, t, from, to, each) }
}
