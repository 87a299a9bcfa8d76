package projections

import (
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// stallLimit is how long a view may be behind without applying an event until it counts as
// stopped. A batch takes a fraction of a second, and a silent connection is replaced in ten.
const stallLimit = 15 * time.Second

// progress is what a runner knows of a view's advance. Unlike a track, it outlasts a failed session.
type progress struct {
	at          eventstore.Position // where the view was at behindSince
	behindSince time.Time           // when it was first found behind at that position
	refillTo    eventstore.Position // the log's tail when the view last started from nothing
	refill      *refill             // nil unless the log has announced one that is not finished
}

// expect notes that the log has reached a position, so views short of it have work to do. It needs mu.
func (r *Runner) expect(position eventstore.Position) {
	for name, p := range r.progress {
		if at := r.positionOf(name); at < position && (p.at != at || p.behindSince.IsZero()) {
			p.at, p.behindSince = at, time.Now()
		}
	}
}

// positionOf needs mu.
func (r *Runner) positionOf(view string) eventstore.Position {
	if t := r.tracks[view]; t != nil {
		return t.generation.position
	}
	return 0
}

// noteStall reports a view that makes no progress as stopped. It needs mu, and expect before it.
func (r *Runner) noteStall(s *Status) {
	idle := time.Since(r.progress[s.View].behindSince)
	if s.Position >= s.Tail || idle < stallLimit || s.State == Stopped || s.OtherVersion || r.rebuilding() {
		return
	}
	s.State, s.Why = Stopped, fmt.Sprintf("no event was applied for %s", idle.Round(time.Second))
	if r.failure != nil {
		s.Why += ": " + r.failure.Error()
	}
}

// Rebuilding reports whether a view is being filled from the start of a log that is longer than
// one batch. All views share one writer, so until then any of them may lag by more than a moment.
func (r *Runner) Rebuilding() bool {
	if b := r.db.bridge.Load(); b != nil {
		return b.Rebuilding()
	}
	return r.ownRebuilding()
}

func (r *Runner) ownRebuilding() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.rebuilding()
}

func (r *Runner) rebuilding() bool {
	long := func(tail eventstore.Position) bool { return r.store.Caps().Between(0, tail) > uint64(r.o.Batch) }
	return r.failure == nil && slices.ContainsFunc(r.views, func(v *View) bool {
		at, goal := r.positionOf(v.Name), r.progress[v.Name].refillTo
		if r.builds[v.Name] != nil || r.peerBuilds {
			return long(at)
		}
		t := r.tracks[v.Name]
		return at < goal && long(goal) && t != nil && t.generation.stopped == ""
	})
}
