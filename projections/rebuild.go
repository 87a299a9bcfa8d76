package projections

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

// How many batches of the tail are taken at a time where nobody waits for the next rows. A row
// that several of their events change is then written once. Memory bounds it: with their rows,
// events take some 2 KB each.
const (
	rebuildBatches = 4 // of one view
	historyBatches = 2 // of all views together
)

// checkedEvents is after how many events a rebuild is compared with the evaluator, which keeps
// all their rows in memory beside those of the running views.
const checkedEvents = 4 * DefaultBatch

// eventsIn is the size of so many batches. A Runner with larger batches than usual takes no more
// events for that.
func (r *Runner) eventsIn(batches int) int {
	return max(r.o.Batch, batches*min(r.o.Batch, DefaultBatch))
}

// takeOverPause is between two tries to take over from a view that is being read:
// new readers get their turn.
const takeOverPause = time.Second

// ErrNotRunning says that the runner is not at work on a view right now.
var ErrNotRunning = errors.New("the view is not running")

// ErrRebuilding says that the view is being made anew already.
var ErrRebuilding = errors.New("a rebuild is in progress")

// Rebuild makes a view anew from the log while the present one goes on and is
// read: a new generation of its tables is filled, compared with the view's evaluator
// when it holds the first 32,768 events, gets its indexes, catches up with the tail and
// takes over in one step.
// Until then nobody sees it; if anything fails before, the present one stays. A
// crash leaves the present one, and the next Run clears the other away.
//
// Rebuild needs a Run under way, and one rebuild of a view at a time.
func (r *Runner) Rebuild(ctx context.Context, view string) error {
	i := slices.IndexFunc(r.views, func(v *View) bool { return v.Name == view })
	if i < 0 {
		return fmt.Errorf("rebuild view %s: unknown view", view)
	}
	if err := r.rebuild(ctx, r.views[i]); err != nil {
		return fmt.Errorf("rebuild view %s: %w", view, err)
	}
	return nil
}

func (r *Runner) rebuild(ctx context.Context, v *View) (err error) {
	old, fresh, err := r.beginBuild(ctx, v)
	if err != nil {
		return err
	}
	began := time.Now()
	r.o.Log.Info(rebuildStarted, "view", v.Name, "reason", reasonRequested)
	defer func() {
		r.mu.Lock()
		delete(r.builds, v.Name)
		reached := r.positionOf(v.Name)
		r.mu.Unlock()
		if err != nil {
			err = errors.Join(err, r.drop(fresh.generation))
			r.o.Log.Warn("views: rebuild failed; the previous rows stay", "view", v.Name, "error", err)
			return
		}
		r.logFinished(v.Name, reached, began)
	}()
	checked := false
	for filled, more := 0, true; more; {
		if more, err = r.fill(ctx, fresh); err != nil {
			return err
		}
		filled += r.eventsIn(rebuildBatches)
		if !checked && (!more || filled >= checkedEvents) {
			fresh.release()
			if err := r.checkBuild(ctx, fresh); err != nil {
				return err
			}
			checked = true
		}
	}
	if err := r.db.write(ctx, func(tx *Tx) error { return tx.index(v, fresh.generation.number, r.db.dialect) }); err != nil {
		return err
	}
	for {
		over, err := r.takeOver(ctx, old, fresh)
		if err != nil && !r.db.busy(err) {
			return err
		}
		if over {
			break
		}
		if err != nil { // somebody reads; the tail goes on meanwhile
			if err := clock.Sleep(ctx, takeOverPause); err != nil {
				return err
			}
		}
		if _, err := r.fill(ctx, fresh); err != nil {
			return err
		}
	}
	if err := r.drop(old.generation); err != nil {
		r.o.Log.Warn("views: cleanup of old rows deferred until restart", "view", v.Name, "reason", err)
	}
	return nil
}

// beginBuild makes the empty generation.
func (r *Runner) beginBuild(ctx context.Context, v *View) (old, fresh *track, err error) {
	r.mu.Lock()
	if !r.StandsBy() {
		old = r.tracks[v.Name]
	}
	busy := r.builds[v.Name] != nil
	if old != nil && !busy {
		r.builds[v.Name] = &track{view: v, generation: &generation{view: v.Name}} // keeps others off
	}
	r.mu.Unlock()
	switch {
	case old == nil:
		return nil, nil, ErrNotRunning
	case busy:
		return nil, nil, ErrRebuilding
	}
	var g *generation
	err = r.db.write(ctx, func(tx *Tx) error {
		all, err := tx.generations(r.db.dialect)
		if err != nil {
			return err
		}
		last := int64(0)
		for _, other := range all {
			if other.view == v.Name {
				last = max(last, other.number)
			}
		}
		g, err = tx.begin(v, last+1, r.db.dialect)
		return err
	})
	if err == nil {
		fresh = newTrack(v, g, r.kinds)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if err != nil {
		delete(r.builds, v.Name)
		return nil, nil, err
	}
	r.builds[v.Name] = fresh
	return old, fresh, nil
}

// fill applies the next events up to the tail's mark; more tells whether there
// were as many as it takes at a time.
func (r *Runner) fill(ctx context.Context, t *track) (more bool, err error) {
	r.applying.Lock()
	end := r.end
	r.applying.Unlock()
	limit := r.eventsIn(rebuildBatches)
	batch, err := r.readBatch(ctx, end.position, limit, t)
	if err != nil {
		return false, err
	}
	if more = len(batch) == limit; more {
		end = markOf(&batch[len(batch)-1])
	}
	if err := r.applyBatch(ctx, []*track{t}, batch, end); err != nil {
		return false, err
	}
	if why := r.stopped(t); why != "" {
		return false, fmt.Errorf("%w: %s", ErrStopped, why)
	}
	return more, nil
}

// checkBuild compares the generation with the evaluator.
func (r *Runner) checkBuild(ctx context.Context, t *track) error {
	return r.db.look(ctx, func(rd *Reader) error {
		got := rd.rows(t.view, func(s *Schema) string { return "(" + s.query(t.generation.number, rd.d) + ") AS built" })
		d := newDigester(t.view)
		was, err := d.of(got)
		if err != nil {
			return fmt.Errorf("read the new rows back: %w", err)
		}
		differences, err := d.differ(got, evaluated(ctx, r.store, t.view, t.generation.position, new(Progress)), was)
		if err != nil {
			return err
		}
		if len(differences) > 0 {
			return fmt.Errorf("the rebuilt rows failed verification; first difference: %s", differences[0])
		}
		return nil
	})
}

// takeOver applies what is between the new generation and the tail, if that is
// one batch at most, and puts it in the place of the old one, in one transaction
// and while the tail holds still.
func (r *Runner) takeOver(ctx context.Context, old, fresh *track) (bool, error) {
	r.applying.Lock()
	defer r.applying.Unlock()
	if r.StandsBy() { // r.end is no longer where the views are
		return false, ErrNotRunning
	}
	batch, err := r.readBatch(ctx, r.end.position, r.o.Batch, fresh)
	if err != nil || len(batch) == r.o.Batch {
		return false, err
	}
	if err := r.applyBatch(ctx, []*track{fresh}, batch, r.end); err != nil {
		return false, err
	}
	if why := r.stopped(fresh); why != "" {
		return false, fmt.Errorf("%w: %s", ErrStopped, why)
	}
	r.mu.Lock()
	current := r.tracks[fresh.view.Name]
	r.mu.Unlock()
	if current != old {
		return false, errors.New("the view runner was restarted during the rebuild")
	}
	err = r.db.write(ctx, func(tx *Tx) error {
		if err := tx.engine.patience(ctx); err != nil {
			return err
		}
		return tx.publish(fresh.view, fresh.generation.number, r.db.dialect, true)
	})
	if err != nil {
		return false, err
	}
	old.generation.current, fresh.generation.current = false, true
	fresh.release()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.joined = append(slices.DeleteFunc(r.joined, func(t *track) bool { return t == old }), fresh)
	r.tracks[fresh.view.Name] = fresh
	r.broadcast()
	return true, nil
}

// drop clears away a generation that is not, or no more, the one in use. It must
// not hang on the caller's context, which may be why.
func (r *Runner) drop(g *generation) error {
	ctx, cancel := context.WithTimeout(context.Background(), rollbackTimeout)
	defer cancel()
	return r.db.write(ctx, func(tx *Tx) error {
		all, err := tx.generations(r.db.dialect)
		if err != nil {
			return err
		}
		for _, other := range all {
			if other.view == g.view && other.number == g.number && !other.current {
				return tx.drop(other, r.db.dialect)
			}
		}
		return nil
	})
}
