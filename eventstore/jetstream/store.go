package jetstream

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

// Store is a ledger's log in a stream of JetStream.
type Store struct {
	o        Options
	replicas int
	link     *link // for writes
	readLink *link

	writes, streams, log *lane // for the reads of appends, of one stream, and of the whole log

	tails   *tails
	races   races
	ids     *distant.IDs
	grown   *tide // the last message that is known to be stored
	batches chan struct{}
	outages atomic.Uint64 // that appends have met

	leaderHasGaps atomic.Bool // as of its last answer
	gaps          atomic.Pointer[gaps]
	suspects      chan uint64 // sequences that a replica did not return

	lastFrame atomic.Pointer[frame] // see Span
	lost      atomic.Uint64         // a message that no replica had; see lastMessage

	life     *distant.Life
	watching sync.WaitGroup
}

var (
	_ eventstore.Store   = (*Store)(nil)
	_ eventstore.Locator = (*Store)(nil)
)

// Caps implements eventstore.Store.
func (s *Store) Caps() eventstore.Caps {
	return eventstore.Caps{
		Engine:       "jetstream",
		Durability:   "a write is acknowledged when a majority of the stream's servers has logged it. It survives power loss only if they have sync_interval: always, which a client cannot check. By default NATS syncs every two minutes",
		PositionStep: perMessage / 2, // most commands make two events
		Shared:       true,
	}
}

// Interruptions counts the connections that were made again and the appends that met an outage.
// While it stays the same, the server has not been restarted or replaced.
func (s *Store) Interruptions() uint64 {
	return s.outages.Load() + s.link.conn.Stats().Reconnects
}

// Servers counts the stream's replicas.
func (s *Store) Servers(context.Context) (int, error) { return max(s.replicas, 1), nil }

// Tail implements eventstore.Store.
func (s *Store) Tail(ctx context.Context) (eventstore.Position, error) {
	seq, err := s.lastSequence(ctx)
	if err != nil {
		return 0, fmt.Errorf("tail of stream %s: %w", s.o.Stream, err)
	}
	return endOf(seq), nil
}

func (s *Store) lastSequence(ctx context.Context) (uint64, error) {
	seq, _, err := s.lastMessage(ctx)
	return seq, err
}

// lastMessage asks the leader for the last message. One that was just deposed and does not
// know it may not have what was acknowledged to this process: it is asked again. storedAt is zero
// if the leader lacks messages.
//
// A search of all replicas takes seconds, so an older log is searched once, and not by every read.
func (s *Store) lastMessage(ctx context.Context) (seq uint64, storedAt time.Time, _ error) {
	known := s.grown.level()
	d := distant.LastPause / 8
	for try := 0; ; try++ {
		i, err := s.streams.look(ctx, infoQuestion{})
		if err != nil {
			return 0, time.Time{}, err
		}
		if i.State.LastSeq >= known {
			s.grown.raise(i.State.LastSeq)
			s.lost.Store(0)
			if i.missing() == 0 {
				storedAt = i.State.LastTime
			}
			return i.State.LastSeq, storedAt, nil
		}
		if s.lost.Load() == known {
			return i.State.LastSeq, time.Time{}, nil
		}
		if try == behindTries {
			m, err := s.streams.search(ctx, getQuestion{Seq: known}, func(*stored, bool) (bool, error) { return true, nil })
			if err != nil {
				return 0, time.Time{}, err
			}
			if m == nil {
				s.lost.Store(known)
				return i.State.LastSeq, time.Time{}, nil
			}
			s.suspect(known)
			return known, time.Time{}, nil
		}
		if !s.life.Pause(ctx, &d) {
			return 0, time.Time{}, s.life.Open(ctx)
		}
	}
}

// behindTries is how often a leader is asked again that is behind what it should have; then
// it is believed, unless another replica has more: an old copy was put back.
const behindTries = 4

// Head implements eventstore.Store.
func (s *Store) Head(ctx context.Context, stream string) (int64, error) {
	if eventstore.ValidateStream(stream) != nil {
		return -1, s.life.Open(ctx)
	}
	t, err := s.streams.lastOf(ctx, stream)
	if err != nil {
		return -1, fmt.Errorf("head of %s: %w", stream, err)
	}
	return t.revision, nil
}

// Close implements eventstore.Store.
func (s *Store) Close() error {
	s.life.End(func() {
		s.link.close()
		s.readLink.close()
		s.watching.Wait()
	})
	return nil
}

// tide is a number that grows, and wakes who waits for that.
type tide struct {
	mu    sync.Mutex
	n     uint64
	risen chan struct{}
}

func newTide() *tide { return &tide{risen: make(chan struct{})} }

func (t *tide) level() uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.n
}

func (t *tide) raise(n uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if n > t.n {
		t.n = n
		close(t.risen)
		t.risen = make(chan struct{})
	}
}

// above is closed as soon as the number is greater than n.
func (t *tide) above(n uint64) <-chan struct{} {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.n > n {
		done := make(chan struct{})
		close(done)
		return done
	}
	return t.risen
}
