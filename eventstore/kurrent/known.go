package kurrent

import (
	"context"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

const (
	// maxHeads bounds the streams whose end is remembered. A forgotten one costs a question.
	maxHeads = 100_000
)

// heads remembers where streams end. It may be late, since others write too: the server
// refuses what does not follow.
type heads struct {
	mu sync.Mutex
	of map[string]streamEnd
}

type streamEnd struct {
	head      int64
	conflicts int // since this store last appended to the stream
}

func newHeads() *heads { return &heads{of: map[string]streamEnd{}} }

func (h *heads) get(stream string) (int64, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	end, ok := h.of[stream]
	return end.head, ok
}

// learn records a head that was read.
func (h *heads) learn(stream string, head int64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.set(stream, streamEnd{head, h.of[stream].conflicts})
}

// won records a head that this store wrote.
func (h *heads) won(stream string, head int64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.set(stream, streamEnd{head: head})
}

// lost counts a conflict, and returns how many there were in a row.
func (h *heads) lost(stream string) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	end, ok := h.of[stream]
	if end.conflicts++; ok {
		h.of[stream] = end
	}
	return end.conflicts
}

func (h *heads) set(stream string, end streamEnd) {
	if _, ok := h.of[stream]; !ok && len(h.of) >= maxHeads {
		for name := range h.of {
			delete(h.of, name)
			break
		}
	}
	h.of[stream] = end
}

// find looks for the events of a write in its stream, which ends at head.
func (s *Store) find(ctx context.Context, w *eventstore.Write, head int64) (int64, error) {
	return s.ids.Find(w, head, func(from int64) distant.Reading { return s.reading(ctx, w.Stream, from, head) })
}

// resolve answers a write whose condition does not hold.
func (s *Store) resolve(ctx context.Context, w *eventstore.Write, head int64) (eventstore.Commit, error) {
	return distant.Resolve(w, head, func() (int64, error) { return s.find(ctx, w, head) }, func(from int64) distant.Reading {
		return s.reading(ctx, w.Stream, from, min(head, from+int64(len(w.Events))-1))
	})
}

func (s *Store) reading(ctx context.Context, stream string, from, to int64) distant.Reading {
	return func(each func(eventstore.Recorded) bool) error {
		return s.readStream(ctx, stream, from, eventstore.ReadOptions{Limit: int(to - from + 1)}, each)
	}
}
