package users

import (
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/safefile"
)

var errAway = errors.New("the store timed out")

// slowStore times out on every read while it is away.
type slowStore struct {
	identity.Keeper
	away     atomic.Bool
	timeouts atomic.Int64
}

func (s *slowStore) Read() ([]byte, error) {
	if !s.away.Load() {
		return s.Keeper.Read()
	}
	s.timeouts.Add(1)
	time.Sleep(100 * time.Millisecond)
	return nil, errAway
}

// hastyClock has moved on by a minute whenever it is read, so nothing that was read is fresh.
type hastyClock struct{ *clock.Manual }

func (c hastyClock) Now() time.Time {
	c.Advance(time.Minute)
	return c.Manual.Now()
}

func TestWaitingReadersShareATimeout(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	ofUsers, ofRing := &slowStore{Keeper: n.store}, &slowStore{Keeper: safefile.New(n.fs, "/ring")}
	n.store = ofUsers
	ring, err := identity.OpenRing(t.Context(), identity.RingOptions{Keeper: ofRing, Clock: hastyClock{n.time}})
	n.is(err, nil)
	readUsers := func() error {
		_, err := n.read(0)
		return err
	}
	for store, read := range map[*slowStore]func() error{ofUsers: readUsers, ofRing: ring.Ready} {
		const callers = 50
		var reading sync.WaitGroup
		store.away.Store(true)
		for range callers {
			reading.Go(func() {
				if err := read(); !errors.Is(err, errAway) {
					t.Errorf("during the outage: %v", err)
				}
			})
		}
		reading.Wait()
		if store.timeouts.Load() == callers {
			t.Error("each caller waited for its own timeout")
		}
		store.away.Store(false)
		n.is(read(), nil)
	}
}
