package jetstream

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// numbered is event n of a writer.
func numbered(writer, n int) eventstore.Event {
	e := event(1)
	binary.BigEndian.PutUint64(e.ID[:], uint64(writer))
	binary.BigEndian.PutUint64(e.ID[8:], uint64(n+1))
	e.Data = fmt.Appendf(nil, "%d of %d", n, writer)
	return e
}

// The leader is killed while many write: whatever was acknowledged is there once, and
// writers go on within seconds, each with the same events that had no answer.
func TestLeaderKilled(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("SKIPPED: with -short one server is enough")
	}
	c := natstest.NewCluster(t, 3)
	s, err := Open(t.Context(), Options{Address: c.URL()})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if n, err := s.Servers(t.Context()); err != nil || n != 3 {
		t.Errorf("%d servers, %v", n, err)
	}
	const writers, rounds = 8, 3
	var (
		acked   [writers]atomic.Int64
		stop    = make(chan struct{})
		wg      sync.WaitGroup
		longest atomic.Int64
	)
	for w := range writers {
		wg.Go(func() {
			for n := 0; ; {
				select {
				case <-stop:
					return
				default:
				}
				begin := time.Now()
				_, err := s.Append(t.Context(), eventstore.Write{
					Stream: fmt.Sprintf("w-%d", w), Expect: eventstore.At(int64(2*n - 1)), Events: []eventstore.Event{numbered(w, 2*n), numbered(w, 2*n+1)},
				})
				longest.Store(max(longest.Load(), int64(time.Since(begin))))
				if t.Context().Err() != nil {
					return
				}
				if err != nil {
					t.Logf("%s writer %d: %v", time.Now().Format("05.000"), w, err)
					continue // the very same again
				}
				n++
				acked[w].Store(int64(n))
			}
		})
	}
	progress := func() {
		t.Helper()
		before := acked[0].Load()
		poll.Until(t, "five more appends", func() bool { return acked[0].Load() >= before+5 })
	}
	progress()
	for range rounds {
		leader := c.Leader(DefaultStream)
		leader.Kill()
		progress()
		leader.Start()
		progress()
	}
	close(stop)
	wg.Wait()
	t.Logf("the longest append took %v", time.Duration(longest.Load()).Round(time.Millisecond))
	for w := range writers {
		next := int64(0)
		seen := map[uuid.UUID]bool{}
		for r, err := range s.ReadStream(t.Context(), fmt.Sprintf("w-%d", w), 0, eventstore.ReadOptions{}) {
			if err != nil {
				t.Fatal(err)
			}
			if want := numbered(w, int(next)); r.ID != want.ID || string(r.Data) != string(want.Data) || seen[r.ID] {
				t.Fatalf("revision %d of writer %d is %s", next, w, r.Data)
			}
			seen[r.ID] = true
			next++
		}
		if next < 2*acked[w].Load() {
			t.Errorf("writer %d: %d events are there, %d were acknowledged", w, next, 2*acked[w].Load())
		}
	}
}

// Two processes write to one stream: each revision is one's, and both follow the whole log.
func TestTwoWriters(t *testing.T) {
	t.Parallel()
	server := natstest.NewDurable(t)
	var stores [2]*Store
	for i := range stores {
		var err error
		if stores[i], err = Open(t.Context(), Options{Address: server.URL}); err != nil {
			t.Fatal(err)
		}
		defer stores[i].Close()
	}
	const each = 40
	var wg sync.WaitGroup
	for i, s := range stores {
		wg.Go(func() {
			for n := range each {
				for {
					head, err := s.Head(t.Context(), "shared")
					if err == nil {
						_, err = s.Append(t.Context(), eventstore.Write{Stream: "shared", Expect: eventstore.At(head), Events: []eventstore.Event{numbered(i, n)}})
					}
					if err == nil {
						break
					}
					if c := (*eventstore.Conflict)(nil); !errors.As(err, &c) {
						t.Errorf("writer %d: %v", i, err)
						return
					}
				}
			}
		})
	}
	wg.Wait()
	for i, s := range stores {
		n := 0
		for r, err := range s.ReadStream(t.Context(), "shared", 0, eventstore.ReadOptions{}) {
			if err != nil || r.Revision != int64(n) {
				t.Fatalf("store %d: revision %d at place %d, %v", i, r.Revision, n, err)
			}
			n++
		}
		if n != 2*each {
			t.Errorf("store %d sees %d events, want %d", i, n, 2*each)
		}
	}
}
