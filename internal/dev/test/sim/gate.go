package sim

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// errDead is what a process meets that was killed: nothing that it does has an
// effect any more, and no answer reaches it.
var errDead = errors.New("the simulated process is dead")

// gate is where everything waits whose order matters. Who waits has a label that
// is the same in every run of a seed, and a time before which it does not go on:
// how long the network, the disk or the rail takes. The simulation lets one go on
// at a time, when nothing else moves.
type gate struct {
	mu      sync.Mutex
	waiting []*waiter
	times   map[string]int // that a label was used
	arrived chan struct{}  // holds one: somebody came since it was last looked at
	closed  bool           // the world ends
}

type waiter struct {
	label string
	ready time.Time
	of    *life       // of which process; nil: of the world around it
	op    *vfs.Op     // the call of the file system that waits
	when  func() bool // nil, or what must hold as well; asked when nothing moves
	one   bool        // of those with the same label only one may go on at a time
	pass  chan error  // holds one
}

func newGate() *gate {
	return &gate{times: map[string]int{}, arrived: make(chan struct{}, 1)}
}

// enter waits for its turn, at least for delay. It returns errDead when the
// process of w is dead, or dies meanwhile, and ctx's error when ctx ends first.
func (g *gate) enter(ctx context.Context, w *waiter, delay time.Duration) error {
	w.ready, w.pass = time.Now().Add(delay), make(chan error, 1)
	g.mu.Lock()
	if g.closed || w.of != nil && w.of.dead {
		g.mu.Unlock()
		return errDead
	}
	g.waiting = append(g.waiting, w)
	g.mu.Unlock()
	select {
	case g.arrived <- struct{}{}:
	default:
	}
	select {
	case err := <-w.pass:
		return err
	case <-ctx.Done():
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.waiting = slices.DeleteFunc(g.waiting, func(x *waiter) bool { return x == w })
	return ctx.Err()
}

// nth counts the uses of a label: from 1.
func (g *gate) nth(label string) int {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.times[label]++
	return g.times[label]
}

// take picks one of those that may go on now, with all that have the same label,
// unless they must go one by one: they do the same thing, and nobody can tell them
// apart. Nil if there is none.
func (g *gate) take(r *rand.Rand) []*waiter {
	now := time.Now()
	g.mu.Lock()
	defer g.mu.Unlock()
	var ready []*waiter
	for _, w := range g.waiting {
		if !w.ready.After(now) && (w.when == nil || w.when()) {
			ready = append(ready, w)
		}
	}
	if len(ready) == 0 {
		return nil
	}
	slices.SortFunc(ready, func(a, b *waiter) int { return cmp.Compare(a.label, b.label) })
	label := ready[r.IntN(len(ready))].label
	var out []*waiter
	for _, w := range ready {
		if w.label == label && (len(out) == 0 || !w.one) {
			out = append(out, w)
		}
	}
	g.remove(out)
	return out
}

// remove needs the lock.
func (g *gate) remove(gone []*waiter) {
	g.waiting = slices.DeleteFunc(g.waiting, func(w *waiter) bool { return slices.Contains(gone, w) })
}

// next is when somebody may go on by time alone; ok is false if nobody will.
func (g *gate) next() (at time.Time, ok bool) {
	now := time.Now()
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, w := range g.waiting {
		if w.ready.After(now) && (!ok || w.ready.Before(at)) {
			at, ok = w.ready, true
		}
	}
	return at, ok
}

// of lists who waits of a process, by label.
func (g *gate) of(l *life) []*waiter {
	g.mu.Lock()
	defer g.mu.Unlock()
	var out []*waiter
	for _, w := range g.waiting {
		if w.of == l {
			out = append(out, w)
		}
	}
	slices.SortFunc(out, func(a, b *waiter) int { return cmp.Compare(a.label, b.label) })
	return out
}

// fail lets w go on with an error.
func (g *gate) fail(w *waiter, err error) {
	g.mu.Lock()
	g.remove([]*waiter{w})
	g.mu.Unlock()
	w.pass <- err
}

// kill ends a process: whoever waits of it, or comes later, gets errDead.
func (g *gate) kill(l *life) {
	g.mu.Lock()
	l.dead = true
	var gone []*waiter
	for _, w := range g.waiting {
		if w.of == l {
			gone = append(gone, w)
		}
	}
	g.remove(gone)
	g.mu.Unlock()
	for _, w := range gone {
		w.pass <- errDead
	}
}

// isDead tells whether l was killed.
func (g *gate) isDead(l *life) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return l.dead
}

// hurry makes everybody of the world around the process ready now: requests that
// would be delivered in a month are delivered today.
func (g *gate) hurry() {
	now := time.Now()
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, w := range g.waiting {
		if w.of == nil && w.ready.After(now) {
			w.ready = now
		}
	}
}

// close ends the world: whoever waits, or comes later, gets errDead.
func (g *gate) close() {
	g.mu.Lock()
	gone := g.waiting
	g.waiting, g.closed = nil, true
	g.mu.Unlock()
	for _, w := range gone {
		w.pass <- errDead
	}
}
