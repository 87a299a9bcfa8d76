package limit

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"
)

const (
	// DefaultInFlight is how many requests are worked on at once. The ledger
	// answers many with one sync, so it must be well above the cores.
	DefaultInFlight = 1_024
	// DefaultWaiting is how many wait. At 10,000 requests a second a full queue is
	// worked off within DefaultWait.
	DefaultWaiting = 2_048
	// DefaultWait is how long they wait at most. Who is told after this time to
	// come back loses less than who waits until the caller has given up.
	DefaultWait = 250 * time.Millisecond
	// retryAfter is when to come back: a second is the least that Retry-After
	// can say, and four times the longest wait.
	retryAfter = time.Second
)

// ErrOverload: too much is being done already. Nothing was begun: the same
// Idempotency-Key is safe. Answer 503 with RetryAfter.
var ErrOverload = errors.New("too many concurrent requests; retry later")

// RetryAfter is what to tell who was turned away.
func RetryAfter() time.Duration { return retryAfter }

// Gate bounds how many requests are worked on at once, and how many wait for how
// long, in the order in which they came. Its methods may be called concurrently.
//
// Streams that last for minutes do not belong in the gate of short requests.
type Gate struct {
	places  chan struct{}
	most    int64
	wait    time.Duration
	waiting atomic.Int64
	shed    atomic.Int64
}

// NewGate makes a gate; values of 0 are the defaults.
func NewGate(inFlight, waiting int, wait time.Duration) *Gate {
	if inFlight <= 0 {
		inFlight = DefaultInFlight
	}
	if waiting <= 0 {
		waiting = DefaultWaiting
	}
	if wait <= 0 {
		wait = DefaultWait
	}
	return &Gate{places: make(chan struct{}, inFlight), most: int64(waiting), wait: wait}
}

// Enter waits for a place. On nil, Leave must be called once. An error wraps
// ErrOverload, and ctx's error if that ended first.
func (g *Gate) Enter(ctx context.Context) error {
	select {
	case g.places <- struct{}{}:
		return nil
	default:
	}
	if g.waiting.Add(1) > g.most {
		g.waiting.Add(-1)
		g.shed.Add(1)
		return fmt.Errorf("%w: %d requests are already queued", ErrOverload, g.most)
	}
	defer g.waiting.Add(-1)
	timer := time.NewTimer(g.wait)
	defer timer.Stop()
	select {
	case g.places <- struct{}{}:
		return nil
	case <-timer.C:
		g.shed.Add(1)
		return fmt.Errorf("%w: no slot became free within %v", ErrOverload, g.wait)
	case <-ctx.Done():
		g.shed.Add(1)
		return fmt.Errorf("%w: %w", ErrOverload, ctx.Err())
	}
}

// Leave gives the place to the next.
func (g *Gate) Leave() {
	select {
	case <-g.places:
	default:
		panic("limit: gate released without being acquired")
	}
}

// GateStats are for metrics.
type GateStats struct {
	InFlight, Waiting int
	Shed              int64 // turned away since the start
}

// Stats are the gate's figures now.
func (g *Gate) Stats() GateStats {
	return GateStats{InFlight: len(g.places), Waiting: int(max(g.waiting.Load(), 0)), Shed: g.shed.Load()}
}
