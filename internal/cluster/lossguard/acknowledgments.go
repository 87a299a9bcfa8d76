package lossguard

import (
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	// outageGap is shorter than any restart or failover of an event store.
	outageGap = 50 * time.Millisecond
	// maxSuspects is more than the gaps between two periodic checks.
	maxSuspects = 64
)

// acknowledgments has the writes that the guard must find in the log. A rollback loses the newest
// write before it, so checking the newest one suffices, except that a write after the rollback
// would hide it. Such a write follows a gap in time, or reuses a position: its predecessor is then
// kept as a suspect.
//
// A reused position proves no rollback. The repeat of a write whose response was lost gets the
// position of the original, and a store cannot always tell that it stored nothing. So such a write
// is kept too, until one log is found to have both it and what the node had seen.
type acknowledgments struct {
	mu       sync.Mutex
	newest   EventMark
	at       time.Time // of the latest acknowledgment
	pending  bool      // newest is not checked yet
	suspects []EventMark
	reused   []EventMark   // no write is admitted before they are checked, which limits their number
	signs    atomic.Uint64 // of a rollback: reused positions, shortened streams and failed readers
}

// position is that of the newest acknowledged event.
func (a *acknowledgments) position() eventstore.Position {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.newest.Position
}

// add records a write that began after the event at before was seen.
func (a *acknowledgments) add(w *eventstore.Write, r eventstore.Result, before eventstore.Position) {
	if c, ok := errors.AsType[*eventstore.Conflict](r.Err); ok && !w.Follows && c.Expected.Kind == eventstore.Exact && c.Actual < c.Expected.Revision {
		a.signs.Add(1)
	}
	if r.Err != nil || r.Replayed { // a replayed event may have been stored with another time
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	now, reused := time.Now(), r.Position < before+eventstore.Position(len(w.Events))
	mark := markOf(&eventstore.Recorded{Event: w.Events[len(w.Events)-1], Stream: w.Stream, Revision: r.Revision, Position: r.Position})
	if reused {
		a.reused = append(a.reused, mark)
		a.signs.Add(1)
	}
	if a.pending && (reused || now.Sub(a.at) >= outageGap) && len(a.suspects) < maxSuspects && !slices.Contains(a.suspects, a.newest) {
		a.suspects = append(a.suspects, a.newest)
	}
	if a.at = now; r.Position > a.newest.Position {
		a.newest = mark
		a.pending = true
	}
}

func (a *acknowledgments) unchecked() []EventMark {
	a.mu.Lock()
	defer a.mu.Unlock()
	all := slices.Clone(a.suspects)
	if a.pending && !slices.Contains(all, a.newest) {
		all = append(all, a.newest)
	}
	return all
}

// checked forgets writes that were found in the log.
func (a *acknowledgments) checked(found []EventMark) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.suspects = slices.DeleteFunc(a.suspects, func(m EventMark) bool { return slices.Contains(found, m) })
	a.pending = a.pending && !slices.Contains(found, a.newest)
}

// atReusedPositions returns the writes that were either repeats, or stored in an older log.
func (a *acknowledgments) atReusedPositions() []EventMark {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Clone(a.reused)
}

// wereRepeats forgets the first n of them.
func (a *acknowledgments) wereRepeats(n int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.reused = slices.Delete(a.reused, 0, n)
}
