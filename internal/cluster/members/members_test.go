package members

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// board is one in memory. Nodes in away can't reach it.
type board struct {
	mu   sync.Mutex
	all  map[string]Entry
	away map[string]bool
}

var errAway = errors.New("the board is away")

func (b *board) Renew(_ context.Context, me Member) (all []Entry, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.away[me.ID] {
		return nil, errAway
	}
	if !me.Observer {
		b.all[me.ID] = Entry{me, b.all[me.ID].Beat + 1}
	}
	for _, e := range b.all {
		all = append(all, e)
	}
	return all, nil
}

func (b *board) Remove(_ context.Context, all ...Entry) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, e := range all {
		if b.all[e.ID] == e && !b.away[e.ID] {
			delete(b.all, e.ID)
		}
	}
	return nil
}

func (b *board) cut(id string, away bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.away[id] = away
}

// world are nodes that each run the same parts.
type world struct {
	t       *testing.T
	board   *board
	nodes   map[string]*Group
	stop    map[string]func()
	running map[string]*atomic.Int32 // by part
	most    atomic.Int32             // runners of one part at once
}

const parts = 12

func newWorld(t *testing.T) *world {
	w := &world{t: t, board: &board{all: map[string]Entry{}, away: map[string]bool{}}, nodes: map[string]*Group{}, stop: map[string]func(){}, running: map[string]*atomic.Int32{}}
	for i := range parts {
		w.running[fmt.Sprint("part ", i)] = &atomic.Int32{}
	}
	return w
}

func (w *world) start(id string) {
	g, err := Join(w.t.Context(), Options{Board: w.board, Me: Member{ID: id}})
	if err != nil {
		w.t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(w.t.Context())
	var all sync.WaitGroup
	all.Go(func() { _ = g.Run(ctx) })
	for part, running := range w.running {
		all.Go(func() {
			_ = g.Only(part, func(ctx context.Context) error {
				w.most.Store(max(w.most.Load(), running.Add(1)))
				defer running.Add(-1)
				<-ctx.Done()
				return ctx.Err()
			}, nil)(ctx)
		})
	}
	w.nodes[id], w.stop[id] = g, func() { cancel(); all.Wait() }
}

// settled fails unless each part runs once.
func (w *world) settled(after time.Duration, when string) {
	w.t.Helper()
	time.Sleep(after)
	synctest.Wait()
	for part, running := range w.running {
		if n := running.Load(); n != 1 {
			w.t.Errorf("%s, %s has %d runners", when, part, n)
		}
	}
}

func TestStandby(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newWorld(t).board
		standby := map[string]bool{}
		var nodes []*Group
		for _, id := range []string{"a", "b", "c"} {
			g, err := Join(t.Context(), Options{Board: b, Me: Member{ID: id}, Standby: func() bool { return standby[id] }})
			if err != nil {
				t.Fatal(err)
			}
			nodes = append(nodes, g)
		}
		for _, c := range []struct {
			standby       map[string]bool
			working, idle string
		}{
			{nil, "abc", ""},
			{map[string]bool{"a": true, "c": true}, "b", "ac"},
			{map[string]bool{"a": true, "b": true, "c": true}, "abc", ""},
		} {
			standby = c.standby
			for range 2 { // each tells, and then each knows
				for _, g := range nodes {
					if err := g.renew(t.Context()); err != nil {
						t.Fatal(err)
					}
				}
			}
			working, idle, taken := "", "", 0
			for _, g := range nodes {
				before := taken
				for i := range 100 {
					if g.Mine(fmt.Sprint("part ", i)) {
						taken++
					}
				}
				if taken > before {
					working += g.Me().ID
				}
				if g.Relieved() {
					idle += g.Me().ID
				}
			}
			if working != c.working || idle != c.idle || taken != 100 {
				t.Errorf("standby %v: %q work on %d of 100 parts, %q are relieved", c.standby, working, taken, idle)
			}
		}
	})
}

func TestEachPartHasOneRunner(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.start("a")
		w.settled(time.Second, "one node")
		w.start("b")
		w.start("c")
		w.settled(5*time.Second, "three nodes")
		for id, g := range w.nodes {
			if n := len(g.Live()); n != 3 {
				t.Errorf("%s sees %d nodes", id, n)
			}
		}
		if w.most.Load() > 1 {
			t.Errorf("a part had %d runners while nodes came", w.most.Load())
		}
		w.stop["b"]()
		w.settled(2*time.Second, "one left in order")
		w.board.cut("a", true)
		w.settled(6*time.Second, "one can't reach the board")
		if !w.nodes["a"].Lost() || w.nodes["c"].Lost() || w.nodes["a"].Mine("part 0") || !w.nodes["c"].Mine("part 0") {
			t.Error("who is cut off keeps its parts")
		}
		w.board.cut("a", false)
		w.settled(5*time.Second, "it is back")
		w.board.cut("a", true)
		w.board.cut("c", true)
		time.Sleep(time.Minute)
		w.board.cut("a", false)
		w.board.cut("c", false)
		w.settled(6*time.Second, "the board was away for all")
		w.stop["a"]()
		w.stop["c"]()
		if len(w.board.all) != 0 {
			t.Errorf("the board still has %v", w.board.all)
		}
	})
}

// What one node had is dealt out when it goes; nothing else moves.
func TestOnlyWhatItHadMoves(t *testing.T) {
	of := func(all ...string) func(string) string {
		g := &Group{renewed: time.Now(), o: Options{Every: time.Hour, Me: Member{ID: "x"}}}
		for _, id := range all {
			g.live = append(g.live, Member{ID: id})
		}
		return func(what string) string { return g.Of(what).ID }
	}
	before, after := of("a", "b", "c", "d"), of("a", "b", "d")
	had := map[string]int{}
	for i := range 10_000 {
		what := fmt.Sprint("merchant ", i)
		was, is := before(what), after(what)
		if had[was]++; was != "c" && was != is {
			t.Fatalf("%s went from %s to %s", what, was, is)
		}
	}
	for _, id := range []string{"a", "b", "c", "d"} {
		if had[id] < 2_250 || had[id] > 2_750 {
			t.Errorf("%s has %d of 10,000", id, had[id])
		}
	}
}
