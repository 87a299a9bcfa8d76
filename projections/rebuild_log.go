package projections

import (
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

const rebuildStarted = "views: rebuild started"

// Why a view is rebuilt.
const (
	reasonMissing     = "the database does not have the view"
	reasonVersion     = "the view is of another release"
	reasonOtherLog    = "the log does not have the view's last event"
	reasonInterrupted = "an earlier run left the view far behind the log"
	reasonRequested   = "requested by the operator"
)

// refill is a rebuild of the rows that readers use.
type refill struct {
	began time.Time
	goal  eventstore.Position
}

// logRefill reports the rebuild that a session begins or takes over, if any. It needs mu.
func (r *Runner) logRefill(t *track, tail eventstore.Position) {
	g, p := t.generation, r.progress[t.view.Name]
	reason := g.emptied
	farBehind := g.position < tail && r.store.Caps().Between(g.position, tail) > uint64(r.o.Batch)
	if reason == "" && farBehind && p.refill == nil {
		reason = reasonInterrupted
	}
	if reason != "" && tail > 0 { // a new ledger has nothing to rebuild
		p.refill = &refill{began: time.Now(), goal: tail}
		r.o.Log.Info(rebuildStarted, "view", t.view.Name, "reason", reason, "position", uint64(g.position), "tail", uint64(tail))
	}
	r.logRefilled(t) // another node may have finished it
}

// logRefilled reports the end of a view's rebuild, if it has come. It needs mu.
func (r *Runner) logRefilled(t *track) {
	p := r.progress[t.view.Name]
	if p.refill == nil || t.generation.position < p.refill.goal {
		return
	}
	r.logFinished(t.view.Name, t.generation.position, p.refill.began)
	p.refill = nil
}

func (r *Runner) logFinished(view string, position eventstore.Position, began time.Time) {
	r.o.Log.Info("views: rebuild finished", "view", view, "position", uint64(position), "took", time.Since(began).Round(time.Millisecond))
}
