package fanout

import (
	"context"
	"encoding/binary"
	"errors"
	"iter"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/eventstore/storetest"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// smallWindow holds about 60 events of these tests.
const smallWindow = 16 << 10

type harness struct {
	fs       vfs.FS
	capacity int
}

func (h harness) Open(ctx context.Context) (eventstore.Store, error) {
	log, err := segment.Open(ctx, segment.Options{Dir: "/log", FS: h.fs})
	if err != nil {
		return nil, err
	}
	s := New(log)
	s.capacity = h.capacity
	return s, nil
}

// With the small window, subscribers keep falling out of it.
func TestConformance(t *testing.T) {
	for name, capacity := range map[string]int{"full window": windowBytes, "small window": smallWindow} {
		t.Run(name, func(t *testing.T) {
			storetest.Run(t, func(*testing.T) storetest.Harness { return harness{vfs.NewMem(), capacity} })
		})
	}
}

// remote is a log in memory that counts what it is asked for. Its positions are 10, 20, 30, …,
// and like KurrentDB it rejects any other.
type remote struct {
	eventstore.Store
	subscriptions, sent, reading atomic.Int64

	mu      sync.Mutex
	log     []eventstore.Recorded
	heads   map[string]int64
	changed chan struct{}
	readErr error         // of Tail and ReadAll
	liveErr error         // ends subscriptions
	stall   chan struct{} // if set, ReadAll waits for it to be closed
	lagging bool          // subscriptions deliver nothing
}

func setup(t *testing.T, capacity int) (*remote, *Store) {
	r := &remote{heads: map[string]int64{}, changed: make(chan struct{})}
	s := New(r)
	s.capacity = capacity
	t.Cleanup(func() { s.Close() })
	return r, s
}

// change modifies the store, and waits until everybody has reacted.
func (r *remote) change(do func()) {
	r.mu.Lock()
	do()
	close(r.changed)
	r.changed = make(chan struct{})
	r.mu.Unlock()
	synctest.Wait()
}

func (r *remote) write(stream string, n int) {
	for range n {
		r.change(func() {
			at := eventstore.Position(10 * (len(r.log) + 1))
			e := eventstore.Event{Type: "T", Data: binary.BigEndian.AppendUint64(nil, uint64(at))}
			r.log = append(r.log, eventstore.Recorded{Event: e, Stream: stream, Revision: r.heads[stream], Position: at})
			r.heads[stream]++
		})
	}
}

func (r *remote) Close() error { return nil }

func (r *remote) Tail(context.Context) (eventstore.Position, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return eventstore.Position(10 * len(r.log)), r.readErr
}

// send counts an event and puts its data into buf, which the next event overwrites.
func (r *remote) send(e eventstore.Recorded, buf []byte) eventstore.Recorded {
	r.sent.Add(1)
	e.Data = append(buf[:0], e.Data...)
	return e
}

func (r *remote) ReadAll(_ context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		r.mu.Lock()
		log, err, stall := r.log, r.readErr, r.stall
		r.mu.Unlock()
		if stall != nil {
			r.reading.Add(1)
			<-stall
		}
		if after%10 != 0 {
			err = eventstore.ErrPosition
		}
		if err != nil {
			yield(eventstore.Recorded{}, err)
			return
		}
		buf, n := make([]byte, 8), 0
		for _, e := range log[after/10:] {
			if f.StreamPrefix != "" && e.Stream != f.StreamPrefix {
				continue
			}
			if n++; !yield(r.send(e, buf), nil) || n == limit {
				return
			}
		}
	}
}

func (r *remote) ReadStream(_ context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		n := 0
		for i := range r.log {
			e, wanted := r.log[i], r.log[i].Revision >= from
			if o.Backwards {
				e = r.log[len(r.log)-1-i]
				wanted = from < 0 || e.Revision <= from
			}
			if e.Stream != stream || !wanted {
				continue
			}
			if n++; !yield(r.send(e, nil), nil) || n == o.Limit {
				return
			}
		}
	}
}

func (r *remote) Subscribe(ctx context.Context, after eventstore.Position, _ eventstore.Filter, h eventstore.Handler) error {
	r.subscriptions.Add(1)
	buf := make([]byte, 8)
	for next := int(after / 10); ; {
		r.mu.Lock()
		log, err, changed, lagging := r.log, r.liveErr, r.changed, r.lagging
		r.mu.Unlock()
		for ; next < len(log) && !lagging && err == nil; next++ {
			err = h(ctx, eventstore.Notice{Event: r.send(log[next], buf), Position: log[next].Position})
		}
		if err != nil {
			return err
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// reader is a subscriber that records its notices.
type reader struct {
	mu     sync.Mutex
	events []eventstore.Position
	kinds  map[eventstore.NoticeKind]int
	at     eventstore.Position
	err    error
}

// subscribe starts a reader. With a gate, it takes no event until that is closed.
func subscribe(t *testing.T, s *Store, after eventstore.Position, prefix string, gate <-chan struct{}) *reader {
	r := &reader{kinds: map[eventstore.NoticeKind]int{}}
	go func() {
		err := s.Subscribe(t.Context(), after, eventstore.Filter{StreamPrefix: prefix}, func(ctx context.Context, n eventstore.Notice) error {
			if gate != nil && n.Kind == eventstore.EventNotice {
				select {
				case <-gate:
				case <-ctx.Done():
				}
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			r.kinds[n.Kind]++
			if r.at = n.Position; n.Kind == eventstore.EventNotice {
				r.events = append(r.events, eventstore.Position(binary.BigEndian.Uint64(n.Event.Data)))
			}
			return nil
		})
		r.mu.Lock()
		defer r.mu.Unlock()
		r.err = err
	}()
	synctest.Wait()
	return r
}

// want checks that the reader has had the first n events of the log, once each and in order.
func (r *reader) want(t *testing.T, n int, err error) {
	t.Helper()
	synctest.Wait()
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.events) != n || !errors.Is(r.err, err) {
		t.Fatalf("got %d events and error %v, want %d and %v", len(r.events), r.err, n, err)
	}
	for i, at := range r.events {
		if at != eventstore.Position(10*(i+1)) {
			t.Fatalf("event %d has the data of position %d", i, at)
		}
	}
}

func wantCount(t *testing.T, what string, got *atomic.Int64, want int64) {
	t.Helper()
	if got.Load() != want {
		t.Errorf("%s: got %d, want %d", what, got.Load(), want)
	}
}
