package projections

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/amends-ledger/amends/eventstore"
)

// Verdict is what Verify found out about a view.
type Verdict struct {
	View     string
	Position eventstore.Position // the rows that were compared hold every event up to here
	Rows     int
	// Replay are the rows that differ from those of a replay from scratch by the view's own
	// writer, or that SQLite does not find by a text in them. Evaluator are those that differ
	// from the simple evaluator: in a log of more than 50,000 events rows of the replay, when it
	// holds that many. Of very many the first, MaxDifferences at most.
	Replay, Evaluator []Difference
}

// Progress tells how far long work is, to who shows it meanwhile: events gone
// through, of so many in all.
type Progress struct {
	Done, Total atomic.Int64
	caps        eventstore.Caps
}

// pass announces the pass through the log up to a position.
func (p *Progress) pass(to eventstore.Position) { p.Total.Add(p.events(to)) }

func (p *Progress) at(position eventstore.Position) { p.Done.Store(p.events(position)) }

func (p *Progress) events(to eventstore.Position) int64 { return int64(p.caps.Between(0, to)) }

// Good tells whether all three agree.
func (v Verdict) Good() bool { return len(v.Replay) == 0 && len(v.Evaluator) == 0 }

// Verify compares a view's rows with a replay of the log from scratch, into a
// database of its own in a temporary folder, and with the view's evaluator. It
// only reads what is compared, and may run beside a Runner. In memory it keeps what
// the evaluator does with the first 50,000 events; on disk a second copy of the
// view.
func Verify(ctx context.Context, store eventstore.Store, db *DB, v *View) (Verdict, error) {
	return VerifyWatched(ctx, store, db, v, new(Progress))
}

// VerifyWatched is Verify that tells how far it is.
func VerifyWatched(ctx context.Context, store eventstore.Store, db *DB, v *View, p *Progress) (Verdict, error) {
	verdicts, errs := verify(ctx, store, db, []*View{v}, p)
	return verdicts[0], errs[0]
}

// VerifyTogether is Verify for several views, with one replay. It returns a verdict and an error for
// each, and needs room for a second copy of them all.
func VerifyTogether(ctx context.Context, store eventstore.Store, db *DB, views []*View) ([]Verdict, []error) {
	return verify(ctx, store, db, views, new(Progress))
}

// check is the verification of one view. After an error it takes no further part.
type check struct {
	Verdict
	*digester
	stored rowSource
	was    lot // of stored
	err    error
}

func publishedName(s *Schema) string { return s.Name }

func verify(ctx context.Context, store eventstore.Store, db *DB, views []*View, p *Progress) (verdicts []Verdict, errs []error) {
	checks := make([]*check, len(views))
	for i, v := range views {
		checks[i] = &check{Verdict: Verdict{View: v.Name}, digester: newDigester(v)}
	}
	shared := db.readAny(ctx, func(db *DB, r *Reader) error {
		for _, c := range checks {
			c.err = db.readView(*r, c.View, c.readStored)
		}
		return replay(ctx, store, slices.Clone(checks), p)
	})
	for _, c := range checks {
		err := cmp.Or(c.err, shared)
		if err != nil {
			err = fmt.Errorf("verify: read view %s: %w", c.View, err)
		}
		verdicts, errs = append(verdicts, c.Verdict), append(errs, err)
	}
	return verdicts, errs
}

func (c *check) readStored(r *Reader) (err error) {
	c.Position, c.stored = r.AsOf, r.rows(c.view, publishedName)
	if c.was, err = c.of(c.stored); err == nil {
		c.Rows = c.was.rows
		c.Replay, err = r.unfound(c.view)
	}
	return err
}

// replay applies the log to empty views in a temporary database. It stops to compare at each view's
// position, and after the first evaluatorEvents.
func replay(ctx context.Context, store eventstore.Store, checks []*check, p *Progress) error {
	checks = slices.DeleteFunc(checks, func(c *check) bool { return c.err != nil })
	if len(checks) == 0 {
		return nil
	}
	dir, err := os.MkdirTemp("", "amends-verify-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	db, err := OpenSQLite(filepath.Join(dir, "views.db"), Options{})
	if err != nil {
		return err
	}
	defer db.Close()
	p.caps = store.Caps()
	few := p.caps.Reach(evaluatorEvents)
	var views []*View
	var stops []eventstore.Position
	for _, c := range checks {
		views, stops = append(views, c.view), append(stops, c.Position, min(c.Position, few))
	}
	slices.Sort(stops)
	p.pass(stops[len(stops)-1])
	r, err := NewRunner(store, db, views, RunnerOptions{})
	if err != nil {
		return err
	}
	if _, err := r.open(ctx); err != nil {
		return err
	}
	for _, stop := range slices.Compact(stops) {
		checks = slices.DeleteFunc(checks, func(c *check) bool { return c.err != nil || c.Position < stop })
		if err := r.replayFor(ctx, checks, stop, p); err != nil {
			return fmt.Errorf("replay: %w", err)
		}
		events := sync.OnceValues(func() ([]Event, error) { return readForEvaluators(ctx, store, views, stop) })
		for _, c := range checks {
			if c.err == nil {
				c.err = db.Read(ctx, c.View, func(fresh *Reader) error { return c.compare(fresh, stop == min(c.Position, few), events) })
			}
		}
	}
	return nil
}

// compare notes how the stored rows differ from the replay's, once that has come as far; and if evaluate
// is set, how the evaluator's differ from whichever of them hold exactly its events.
func (c *check) compare(fresh *Reader, evaluate bool, events func() ([]Event, error)) (err error) {
	rows, was := fresh.rows(c.view, publishedName), c.was
	evaluate = evaluate && c.view.Simple != nil
	if fresh.AsOf == c.Position {
		var differ []Difference
		differ, err = c.differ(c.stored, rows, was)
		c.Replay, rows = append(differ, c.Replay...), c.stored
	} else if evaluate {
		was, err = c.of(rows)
	}
	if err != nil || !evaluate {
		return err
	}
	all, err := events()
	if err == nil {
		c.Evaluator, err = c.differ(rows, evaluated(c.view, all), was)
	}
	return err
}

// replayFor applies the events up to a position to the views of the checks, which are equally far.
func (r *Runner) replayFor(ctx context.Context, checks []*check, to eventstore.Position, p *Progress) error {
	var group []*track
	for _, c := range checks {
		t := r.tracks[c.View]
		t.history = 0 // no query will need its indexes
		group = append(group, t)
	}
	for len(group) > 0 {
		batch, err := r.readBatch(ctx, to, r.eventsIn(historyBatches), group...)
		if err != nil {
			return err
		}
		if len(batch) == 0 {
			break
		}
		end := markOf(&batch[len(batch)-1])
		if err := r.applyBatch(ctx, group, batch, end); err != nil {
			return err
		}
		p.at(end.position)
		group = slices.DeleteFunc(group, func(t *track) bool { return t.generation.stopped != "" })
	}
	for _, c := range checks {
		t := r.tracks[c.View]
		t.release() // the evaluators need the memory
		if why := t.generation.stopped; why != "" {
			c.err = fmt.Errorf("replay: %w: %s", ErrStopped, why)
		} else if at := t.generation.position; at < to && to == c.Position {
			c.err = fmt.Errorf("replay: the log ends at position %d, the view holds %d", at, to)
		}
	}
	return nil
}
