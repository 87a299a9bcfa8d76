package projections

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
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
	before      int64 // Done of the passes before this one
	caps        eventstore.Caps
}

// pass announces another pass through the log up to a position.
func (p *Progress) pass(to eventstore.Position) { p.Total.Add(p.events(to)) }

func (p *Progress) at(position eventstore.Position) { p.Done.Store(p.before + p.events(position)) }

func (p *Progress) events(to eventstore.Position) int64 { return int64(p.caps.Between(0, to)) }

// next ends a pass.
func (p *Progress) next(to eventstore.Position) {
	p.at(to)
	p.before += p.events(to)
}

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
	verdict := Verdict{View: v.Name}
	p.caps = store.Caps()
	few := p.caps.Reach(evaluatorEvents)
	published := func(s *Schema) string { return s.Name }
	err := db.Read(ctx, v.Name, func(r *Reader) error {
		verdict.Position = r.AsOf
		p.pass(r.AsOf)
		p.pass(min(r.AsOf, few))
		d, got := newDigester(v), r.rows(v, published)
		was, err := d.of(got)
		if err != nil {
			return err
		}
		verdict.Rows = was.rows
		unfound, err := r.unfound(v)
		if err != nil {
			return err
		}
		return replayed(ctx, store, v, r.AsOf, p, func(fresh *Reader) error {
			rows := fresh.rows(v, published)
			if fresh.AsOf == r.AsOf {
				verdict.Replay, err = d.differ(got, rows, was)
				if verdict.Replay = append(verdict.Replay, unfound...); err != nil || r.AsOf > few {
					return err
				}
				rows = got
			}
			if v.Simple == nil {
				return nil
			}
			first, err := d.of(rows)
			if err == nil {
				verdict.Evaluator, err = d.differ(rows, evaluated(ctx, store, v, fresh.AsOf, p), first)
			}
			return err
		})
	})
	if err != nil {
		return verdict, fmt.Errorf("verify: %w", err)
	}
	return verdict, nil
}

// replayed calls fn with a look at the view's rows as a replay of all events up to a
// position makes them; before that also with those of the first evaluatorEvents, if there
// are more.
func replayed(ctx context.Context, store eventstore.Store, v *View, to eventstore.Position, p *Progress, fn func(*Reader) error) error {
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
	r, err := NewRunner(store, db, []*View{v}, RunnerOptions{})
	if err != nil {
		return err
	}
	if _, err := r.open(ctx); err != nil {
		return err
	}
	stops := []eventstore.Position{to}
	if few := p.caps.Reach(evaluatorEvents); to > few {
		stops = []eventstore.Position{few, to}
	}
	for _, stop := range stops {
		if err := r.replay(ctx, v, stop, p); err != nil {
			return fmt.Errorf("replay: %w", err)
		}
		r.tracks[v.Name].release() // the evaluator needs the memory
		if err := db.Read(ctx, v.Name, fn); err != nil {
			return err
		}
	}
	if at := r.tracks[v.Name].generation.position; at < to {
		return fmt.Errorf("replay: the log ends at position %d, the view holds %d", at, to)
	}
	p.next(to)
	return nil
}

// replay applies the events up to a position, as far as there are any.
func (r *Runner) replay(ctx context.Context, v *View, to eventstore.Position, p *Progress) error {
	t := r.tracks[v.Name]
	for t.generation.position < to {
		batch, err := r.readBatch(ctx, to, r.o.Batch, t)
		if err != nil {
			return err
		}
		if len(batch) == 0 {
			return nil
		}
		if err := r.applyBatch(ctx, []*track{t}, batch, markOf(&batch[len(batch)-1])); err != nil {
			return err
		}
		if t.generation.stopped != "" {
			return fmt.Errorf("%w: %s", ErrStopped, t.generation.stopped)
		}
		p.at(t.generation.position)
	}
	return nil
}
