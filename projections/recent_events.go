package projections

import (
	"context"
	"sync"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	// maxRecentEvents covers the time from a write to its read: about 100 ms at full load.
	maxRecentEvents = 2_048
	// recentWait limits the wait for the subscription, which stalls when the writer's queue is full.
	recentWait = 100 * time.Millisecond
)

// recentEvents holds the last events of the runner's subscription, without gaps.
type recentEvents struct {
	mu      sync.Mutex
	ring    []Event
	count   int           // events added since the last reset
	arrived chan struct{} // closed by the next event; nil if no reader waits
}

func (r *recentEvents) reset() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ring, r.count = nil, 0
}

func (r *recentEvents) add(e *Event) {
	if e.fault != nil { // it may concern anything that came before it
		r.reset()
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.ring) < maxRecentEvents {
		r.ring = append(r.ring, *e)
	} else {
		r.ring[r.count%maxRecentEvents] = *e
	}
	r.count++
	if r.arrived != nil {
		close(r.arrived)
		r.arrived = nil
	}
}

// visit is Recent without the wait. If position is still to come, it returns when to try again.
func (r *recentEvents) visit(position eventstore.Position, each func(*Event) bool) (retry <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.count > 0 && r.ring[(r.count-1)%maxRecentEvents].Position < position {
		if r.arrived == nil {
			r.arrived = make(chan struct{})
		}
		return r.arrived
	}
	for age := range r.ring {
		if !each(&r.ring[(r.count-1-age)%maxRecentEvents]) {
			break
		}
	}
	return nil
}

// Recent lets a reader do without a view that has not committed position yet. It calls each with
// the log's latest events, from position or later backwards, until each returns false. It has
// none to offer if the view is up to date or has stopped, or if another process writes it.
// each must return at once, and must not keep or change the event.
func (r *Runner) Recent(ctx context.Context, position eventstore.Position, view string, each func(*Event) bool) {
	if lag, _ := r.lag(position, []string{view}); lag == nil || lag.Cause != nil {
		return
	}
	r.waited.Store(time.Now().UnixNano()) // so that the writer keeps its queue short
	timeout := time.NewTimer(recentWait)
	defer timeout.Stop()
	for retry := r.recent.visit(position, each); retry != nil; retry = r.recent.visit(position, each) {
		select {
		case <-retry:
		case <-timeout.C:
			return
		case <-ctx.Done():
			return
		}
	}
}
