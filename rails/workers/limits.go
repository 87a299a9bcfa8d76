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
	queries *semaphore.Weighted // a query needs one of these besides its slot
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
	g.queries = semaphore.NewWeighted(int64(queriesAtOnce(l.AtOnce)))
	if l.PerSecond > 0 {
		g.pace = rate.NewLimiter(rate.Limit(l.PerSecond), l.PerSecond)
	}
	return g
}

// queriesAtOnce leaves a quarter of the slots to payments, so that queries that hang do not delay them.
func queriesAtOnce(atOnce int) int { return max(1, atOnce*3/4) }

// try takes a place if one is free now.
func (g *gate) try(isQuery bool) bool {
	if isQuery && !g.queries.TryAcquire(1) {
		return false
	}
	if !g.slots.TryAcquire(1) {
		g.endQuery(isQuery)
		return false
	}
	if g.pace.Allow() {
		return true
	}
	g.leave(isQuery)
	return false
}

// enter waits for a place.
func (g *gate) enter(ctx context.Context, isQuery bool) error {
	g.waiting.Add(1)
	defer g.waiting.Add(-1)
	if isQuery {
		if err := g.queries.Acquire(ctx, 1); err != nil {
			return err
		}
	}
	if err := g.slots.Acquire(ctx, 1); err != nil {
		g.endQuery(isQuery)
		return err
	}
	g.paced.Add(1)
	defer g.paced.Add(-1)
	if err := g.pace.Wait(ctx); err != nil {
		g.leave(isQuery)
		return err
	}
	return nil
}

func (g *gate) leave(isQuery bool) {
	g.slots.Release(1)
	g.endQuery(isQuery)
}

func (g *gate) endQuery(isQuery bool) {
	if isQuery {
		g.queries.Release(1)
	}
}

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
