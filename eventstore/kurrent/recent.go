package kurrent

import (
	"context"
	"sync"
	"time"

	"github.com/google/uuid"
)

const (
	// maxRecent is how many positions one generation of recent holds.
	maxRecent = 8192
	// arrivalTimeout is how long a write waits for the subscription before it reads its events back.
	arrivalTimeout = 20 * time.Millisecond
	// maxLag is how long a subscription may take to deliver a write before it counts as behind.
	maxLag = time.Second
)

// recent has the positions of the events that live subscriptions received last, by their ids on
// the server.
type recent struct {
	timeout, maxLag time.Duration

	mu            sync.Mutex
	subscriptions int
	young, old    map[uuid.UUID]uint64
	through       uint64        // the position of the last event received
	missed        uint64        // a position that did not arrive in time: nobody waits until it has
	arrived       chan struct{} // closed by the next event; nil if nobody waits
	expected      uint64        // the position of a write by which the lag is measured
	expectedAt    time.Time
}

func (r *recent) attach() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.subscriptions++
	r.expected = 0
}

// detach forgets all positions, since the server may come back with an older log.
func (r *recent) detach() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.subscriptions--
	r.young, r.old, r.through, r.missed = nil, nil, 0, 0
	r.wake()
}

func (r *recent) add(id uuid.UUID, position uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if position <= r.through {
		return
	}
	if r.young == nil || len(r.young) >= maxRecent {
		r.young, r.old = map[uuid.UUID]uint64{}, r.young
	}
	r.young[id], r.through = position, position
	r.wake()
}

func (r *recent) wake() {
	if r.arrived != nil {
		close(r.arrived)
		r.arrived = nil
	}
}

// expect notes an acknowledged write, unless an earlier one is still to arrive.
func (r *recent) expect(position uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.through >= r.expected {
		r.expected, r.expectedAt = position, time.Now()
	}
}

func (r *recent) behind() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.through < r.expected && time.Since(r.expectedAt) >= r.maxLag
}

// position is 0 for an event that is not known.
func (r *recent) position(id uuid.UUID) uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return max(r.young[id], r.old[id])
}

// await waits briefly for the event at a position, if a subscription is keeping up.
func (r *recent) await(ctx context.Context, position uint64) {
	ctx, cancel := context.WithTimeout(ctx, r.timeout)
	defer cancel()
	r.mu.Lock()
	defer r.mu.Unlock()
	for r.subscriptions > 0 && r.through >= r.missed && r.through < position {
		if ctx.Err() != nil {
			r.missed = position
			return
		}
		if r.arrived == nil {
			r.arrived = make(chan struct{})
		}
		arrived := r.arrived
		r.mu.Unlock()
		select {
		case <-arrived:
		case <-ctx.Done():
		}
		r.mu.Lock()
	}
}
