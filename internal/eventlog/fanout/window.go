package fanout

import (
	"bytes"
	"cmp"
	"slices"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	// eventOverhead is about what an event in memory takes beyond its envelope.
	eventOverhead = 200
	// pageEvents and pageBytes bound what a reader takes at once, and so what a stalled one
	// keeps in memory after the window has moved on.
	pageEvents = 256
	pageBytes  = 256 << 10
)

// window holds every event after base, up to the newest that the shared subscription has
// delivered. Its events are never modified, so readers share them without a lock.
type window struct {
	capacity int // in bytes

	mu      sync.RWMutex
	base    eventstore.Position
	events  []*eventstore.Recorded
	streams map[string][]*eventstore.Recorded // the same events, by stream
	bytes   int
	changed chan struct{} // closed by the next event, or when the subscription ends
	err     error         // why it ended
}

func newWindow(base eventstore.Position, capacity int) *window {
	return &window{capacity: capacity, base: base, streams: map[string][]*eventstore.Recorded{}, changed: make(chan struct{})}
}

func sizeOf(e *eventstore.Recorded) int {
	return eventOverhead + eventstore.EnvelopeSize(e.Stream, &e.Event)
}

// clone copies an event out of the store's buffers. The copies have no spare capacity, into
// which two readers could append.
func clone(e eventstore.Recorded) *eventstore.Recorded {
	e.Data, e.Meta = slices.Clip(bytes.Clone(e.Data)), slices.Clip(bytes.Clone(e.Meta))
	return &e
}

// add appends the next event of the log, and evicts the oldest ones that no longer fit.
func (w *window) add(e *eventstore.Recorded) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.events = append(w.events, e)
	w.streams[e.Stream] = append(w.streams[e.Stream], e)
	w.bytes += sizeOf(e)
	for w.bytes > w.capacity {
		oldest := w.events[0]
		w.base, w.events = oldest.Position, dropFirst(w.events)
		w.bytes -= sizeOf(oldest)
		if rest := dropFirst(w.streams[oldest.Stream]); len(rest) > 0 {
			w.streams[oldest.Stream] = rest
		} else {
			delete(w.streams, oldest.Stream)
		}
	}
	close(w.changed)
	w.changed = make(chan struct{})
}

func dropFirst(events []*eventstore.Recorded) []*eventstore.Recorded {
	events[0] = nil // or the array would keep it alive
	return events[1:]
}

// end records why no more events will come.
func (w *window) end(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.err = err
	close(w.changed)
}

// search returns the index of the first event after a position, and whether an event of the
// window has that position. It needs the lock.
func (w *window) search(at eventstore.Position) (next int, found bool) {
	i, found := slices.BinarySearchFunc(w.events, at, func(e *eventstore.Recorded, at eventstore.Position) int {
		return cmp.Compare(e.Position, at)
	})
	if found {
		i++
	}
	return i, found
}

// ahead counts the events after a position. It is 0 for a position that the window cannot
// confirm as valid, which is then the store's to judge.
func (w *window) ahead(at eventstore.Position) int {
	w.mu.RLock()
	defer w.mu.RUnlock()
	if next, found := w.search(at); found || at == w.base {
		return len(w.events) - next
	}
	return 0
}

// page is what the window has for a reader.
type page struct {
	events  []*eventstore.Recorded
	evicted bool            // the next event has left the window
	changed <-chan struct{} // without events: closed when it is worth asking again
	err     error           // without events: why none will come
}

// after returns the next events after a position, in buf. The position may be ahead of the
// window, since a read from the store can overtake the subscription.
func (w *window) after(at eventstore.Position, buf []*eventstore.Recorded) page {
	clear(buf)
	w.mu.RLock()
	defer w.mu.RUnlock()
	p := page{events: buf[:0], evicted: at < w.base, changed: w.changed, err: w.err}
	if p.evicted {
		return p
	}
	next, _ := w.search(at)
	for size := 0; next < len(w.events) && len(p.events) < pageEvents && size < pageBytes; next++ {
		p.events = append(p.events, w.events[next])
		size += sizeOf(w.events[next])
	}
	return p
}

// event returns a revision of a stream, or nil if the window does not have it.
func (w *window) event(stream string, revision int64) *eventstore.Recorded {
	w.mu.RLock()
	defer w.mu.RUnlock()
	events := w.streams[stream]
	i, found := slices.BinarySearchFunc(events, revision, func(e *eventstore.Recorded, revision int64) int {
		return cmp.Compare(e.Revision, revision)
	})
	if !found {
		return nil
	}
	return events[i]
}
