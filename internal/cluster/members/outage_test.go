package members

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// storeUser is a running node whose event store can fall silent.
type storeUser struct {
	*Group
	silent atomic.Bool
}

func startStoreUser(ctx context.Context, t *testing.T, b *board, id string) *storeUser {
	n := &storeUser{}
	fit := func(ctx context.Context) error {
		if n.silent.Load() {
			<-ctx.Done()
		}
		return ctx.Err()
	}
	var err error
	n.Group, err = Join(ctx, Options{Board: b, Me: Member{ID: id}, Fit: fit})
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = n.Run(ctx) }()
	return n
}

func TestCutOff(t *testing.T) {
	const never = time.Minute
	for name, c := range map[string]struct {
		own, peer time.Duration // how long the store is silent for each node
		noBoard   bool
		from, to  time.Duration // when the node must first be cut off
	}{
		"election":                      {own: 13 * time.Second, peer: 13 * time.Second, from: never, to: never},
		"the peer finds a leader first": {own: 8 * time.Second, peer: 6 * time.Second, from: never, to: never},
		"the store stays down":          {own: never, peer: never, from: 14 * time.Second, to: 16 * time.Second},
		"only the peer has the store":   {own: never, from: 2 * time.Second, to: 7 * time.Second},
		"only the peer finds a leader":  {own: never, peer: 5 * time.Second, from: 7 * time.Second, to: 12 * time.Second},
		"no database":                   {noBoard: true, from: 3 * time.Second, to: 5 * time.Second},
		"no network":                    {own: never, peer: never, noBoard: true, from: 3 * time.Second, to: 5 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b := newWorld(t).board
				own, peer := startStoreUser(t.Context(), t, b, "a"), startStoreUser(t.Context(), t, b, "b")
				time.Sleep(10*time.Second + 950*time.Millisecond)
				b.cut("a", c.noBoard)
				began := time.Now()
				for !own.CutOff() && time.Since(began) < never {
					own.silent.Store(time.Since(began) < c.own)
					peer.silent.Store(time.Since(began) < c.peer)
					time.Sleep(100 * time.Millisecond)
				}
				if after := time.Since(began); after < c.from || after > c.to {
					t.Errorf("cut off after %v, want %v to %v", after, c.from, c.to)
				}
				b.cut("a", false)
				own.silent.Store(false)
				time.Sleep(3 * time.Second)
				if own.CutOff() {
					t.Error("still cut off after the outage")
				}
			})
		})
	}
}

func TestHasPeers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newWorld(t).board
		own := startStoreUser(t.Context(), t, b, "a")
		expect := func(when string, want bool) {
			t.Helper()
			synctest.Wait()
			if got := own.HasPeers(t.Context()); got != want {
				t.Errorf("%s: %v, want %v", when, got, want)
			}
		}
		expect("alone", false)
		running, stop := context.WithCancel(t.Context())
		defer stop()
		startStoreUser(running, t, b, "b")
		expect("a peer has just joined", true)
		time.Sleep(2 * time.Second)
		expect("the peer runs", true)
		b.cut("a", true)
		expect("the board is unreachable", true)
		b.cut("a", false)
		b.cut("b", true)
		time.Sleep(10 * time.Second)
		expect("the peer is dead", false)
		b.cut("b", false)
		time.Sleep(2 * time.Second)
		stop()
		expect("the peer has just left", false)
	})
}
