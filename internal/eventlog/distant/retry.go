package distant

import (
	"bytes"
	"fmt"
	"sync"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
)

// maxIDs bounds the ids that are remembered, at some 50 bytes each. A forgotten stream is read
// again by the next write with Exists or Any.
const maxIDs = 1_000_000

// IDs remembers where events are in streams that somebody writes to with Exists or Any: a retry
// of such a write may be anywhere.
type IDs struct {
	mu    sync.Mutex
	of    map[string]*idSet
	count int
}

type idSet struct {
	revision map[uuid.UUID]int64
	next     int64 // the first revision that is not in it
}

// NewIDs remembers nothing yet.
func NewIDs() *IDs { return &IDs{of: map[string]*idSet{}} }

const (
	NotThere  int64 = -1 // none of a write's events is in the stream
	Scattered int64 = -2 // some are, but not the first
)

// Reading hands over events, until there are no more or each says that it is enough.
type Reading func(each func(eventstore.Recorded) bool) error

// Find is the revision of a write's first event in its stream, which ends at head; or NotThere,
// or Scattered. read reads the stream from a revision up to head.
func (x *IDs) Find(w *eventstore.Write, head int64, read func(from int64) Reading) (int64, error) {
	for {
		from, at := x.look(w, head)
		if from > head {
			return at, nil
		}
		var batch []uuid.UUID
		if err := read(from)(func(r eventstore.Recorded) bool {
			batch = append(batch, r.ID)
			return true
		}); err != nil {
			return NotThere, err
		}
		if len(batch) == 0 {
			return NotThere, fmt.Errorf("revision %d of %s is missing: %w", from, w.Stream, eventstore.ErrCorrupt)
		}
		x.Add(w.Stream, from, batch)
	}
}

// look is the first revision of a stream that is not known, and where the write is among those
// that are.
func (x *IDs) look(w *eventstore.Write, head int64) (from, at int64) {
	x.mu.Lock()
	defer x.mu.Unlock()
	set := x.of[w.Stream]
	if set == nil {
		set = &idSet{revision: map[uuid.UUID]int64{}}
		x.of[w.Stream] = set
	}
	if set.next <= head {
		return set.next, NotThere
	}
	for i := range w.Events {
		if at, ok := set.revision[w.Events[i].ID]; ok {
			if i > 0 {
				return set.next, Scattered
			}
			return set.next, at
		}
	}
	return set.next, NotThere
}

// Add notes ids from a revision on, if the stream is known up to there.
func (x *IDs) Add(stream string, from int64, all []uuid.UUID) {
	x.mu.Lock()
	defer x.mu.Unlock()
	set := x.of[stream]
	if set == nil || set.next != from {
		return
	}
	for i, id := range all {
		set.revision[id] = from + int64(i)
	}
	set.next += int64(len(all))
	x.count += len(all)
	for name, other := range x.of {
		if x.count <= maxIDs {
			return
		}
		if name != stream {
			x.count -= len(other.revision)
			delete(x.of, name)
		}
	}
}

// Resolve answers a write whose condition does not hold in a stream that ends at head: it may be
// there already. find is that of IDs, read reads as many events as the write has.
func Resolve(w *eventstore.Write, head int64, find func() (int64, error), read func(from int64) Reading) (eventstore.Commit, error) {
	var place int64
	switch w.Expect.Kind {
	case eventstore.NoStream:
	case eventstore.Exact:
		place = w.Expect.Revision + 1
	default:
		var err error
		if place, err = find(); err != nil {
			return eventstore.Commit{}, err
		}
		if place == Scattered {
			return eventstore.Commit{}, eventstore.ErrMismatch
		}
	}
	conflict := &eventstore.Conflict{Stream: w.Stream, Expected: w.Expect, Actual: head}
	if place == NotThere || place > head {
		return eventstore.Commit{}, conflict
	}
	c, same, err := compare(w, place, read(place))
	if err == nil && same == 0 {
		err = conflict
	}
	return c, err
}

// compare holds a write against the events from revision place on. same is how many of its
// ids are there; the error is ErrMismatch unless all are, in order and with equal content,
// or none is.
func compare(w *eventstore.Write, place int64, read Reading) (c eventstore.Commit, same int, err error) {
	equal := 0
	var a, b []byte
	err = read(func(r eventstore.Recorded) bool {
		for i := range w.Events {
			if w.Events[i].ID == r.ID {
				same++
			}
		}
		a = eventstore.AppendEnvelope(a[:0], r)
		b = eventstore.AppendEnvelope(b[:0], eventstore.Recorded{Event: w.Events[r.Revision-place], Stream: w.Stream, Revision: r.Revision})
		if bytes.Equal(a, b) {
			equal++
		}
		c = eventstore.Commit{Revision: r.Revision, Position: r.Position, Replayed: true}
		return true
	})
	switch {
	case err != nil:
		return eventstore.Commit{}, 0, err
	case equal == len(w.Events):
		return c, same, nil
	case same > 0:
		return eventstore.Commit{}, same, eventstore.ErrMismatch
	}
	return eventstore.Commit{}, 0, nil
}
