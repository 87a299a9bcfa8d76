package workers

import (
	"context"
	"sync/atomic"

	"golang.org/x/sync/semaphore"
	"golang.org/x/time/rate"
)

// Limits are what a provider takes of one process.
type Limits struct {
	AtOnce    int // calls under way; default DefaultAtOnce
	PerSecond int // calls begun; 0: as many as there are
}

// DefaultAtOnce is less than the connections that providers take, and enough for hundreds of
// payouts a second.
const DefaultAtOnce = 32

// gate keeps to the limits.
type gate struct {
	slots   *semaphore.Weighted
	pace    *rate.Limiter
	limits  Limits
	waiting atomic.Int64 // calls in enter
	paced   atomic.Int64 // of them, those that have a slot
}

func newGate(l Limits) *gate {
	if l.AtOnce <= 0 {
		l.AtOnce = DefaultAtOnce
	}
	g := &gate{limits: l, slots: semaphore.NewWeighted(int64(l.AtOnce)), pace: rate.NewLimiter(rate.Inf, 0)}
	if l.PerSecond > 0 {
		g.pace = rate.NewLimiter(rate.Limit(l.PerSecond), l.PerSecond)
	}
	return g
}

// try takes a place if one is free now.
func (g *gate) try() bool {
	if !g.slots.TryAcquire(1) {
		return false
	}
	if g.pace.Allow() {
		return true
	}
	g.leave()
	return false
}

// enter waits for a place.
func (g *gate) enter(ctx context.Context) error {
	g.waiting.Add(1)
	defer g.waiting.Add(-1)
	if err := g.slots.Acquire(ctx, 1); err != nil {
		return err
	}
	g.paced.Add(1)
	defer g.paced.Add(-1)
	if err := g.pace.Wait(ctx); err != nil {
		g.leave()
		return err
	}
	return nil
}

func (g *gate) leave() { g.slots.Release(1) }

// WaitingFor returns the one limit that calls wait for at this moment, or the zero Limits.
func (s *Shared) WaitingFor() Limits {
	g := s.gate
	switch {
	case g.limits.PerSecond > 0 && g.paced.Load() > 0: // those calls also fill the slots
		return Limits{PerSecond: g.limits.PerSecond}
	case g.waiting.Load() > 0:
		return Limits{AtOnce: g.limits.AtOnce}
	}
	return Limits{}
}
