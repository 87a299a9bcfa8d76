package projections

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

// How many batches of the tail are taken at a time where nobody waits for the next rows. A row
// that several of their events change is then written once. Memory bounds it: with their rows,
// events take some 2 KB each.
const (
	rebuildBatches = 4 // in a requested rebuild
	historyBatches = 2 // while the views in use catch up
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

// How long PostgreSQL may wait for other users of a table, while no view is updated. Readers queue
// behind a swap; a drop must outlast the second after which autovacuum gives way.
const (
	swapLockWait = 500 * time.Millisecond
	dropLockWait = 5 * time.Second
)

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
	return r.RebuildTogether(ctx, view)
}

// RebuildTogether is Rebuild for several views, in one pass through the log. No view is replaced
// until all are filled and checked. Then each takes over in its own transaction.
func (r *Runner) RebuildTogether(ctx context.Context, views ...string) error {
	if err := r.rebuild(ctx, views); err != nil {
		return fmt.Errorf("rebuild view %s: %w", strings.Join(views, ", "), err)
	}
	return nil
}

// build is the rebuild of one view.
type build struct {
	old, fresh *track
	began      time.Time
}

func (r *Runner) rebuild(ctx context.Context, views []string) (err error) {
	if len(views) == 0 {
		return errors.New("no view is named")
	}
	var builds []build
	defer func() {
		for _, b := range builds {
			r.endBuild(ctx, b, err)
		}
	}()
	var group []*track
	for _, name := range views {
		b, err := r.beginBuild(ctx, name)
		if err != nil {
			return err
		}
		builds, group = append(builds, b), append(group, b.fresh)
	}
	if err := r.fillAndCheck(ctx, group); err != nil {
		return err
	}
	for _, t := range group {
		if err := r.db.write(ctx, func(tx *Tx) error { return tx.index(t.view, t.generation.number, r.db.dialect) }); err != nil {
			return err
		}
	}
	if err := r.fill(ctx, group, math.MaxInt); err != nil { // what was written meanwhile
		return err
	}
	for _, b := range builds {
		if err := r.swap(ctx, b); err != nil {
			return err
		}
	}
	return nil
}

// beginBuild creates the empty generation.
func (r *Runner) beginBuild(ctx context.Context, view string) (build, error) {
	old, err := r.reserve(view)
	if err != nil {
		return build{}, err
	}
	var g *generation
	err = r.db.write(ctx, func(tx *Tx) error {
		all, err := tx.generations(r.db.dialect)
		if err != nil {
			return err
		}
		last := int64(0)
		for _, other := range all {
			if other.view == view {
				last = max(last, other.number)
			}
		}
		g, err = tx.begin(old.view, last+1, r.db.dialect)
		return err
	})
	r.mu.Lock()
	defer r.mu.Unlock()
	if err != nil {
		delete(r.builds, view)
		return build{}, err
	}
	r.builds[view] = newTrack(old.view, g, r.kinds)
	r.o.Log.Info(rebuildStarted, "view", view, "reason", reasonRequested)
	return build{old: old, fresh: r.builds[view], began: time.Now()}, nil
}

// reserve excludes other rebuilds of a view, and returns its current track.
func (r *Runner) reserve(view string) (*track, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	current := r.tracks[view]
	switch {
	case !slices.ContainsFunc(r.views, func(v *View) bool { return v.Name == view }):
		return nil, fmt.Errorf("unknown view %s", view)
	case current == nil || r.StandsBy():
		return nil, ErrNotRunning
	case r.builds[view] != nil:
		return nil, ErrRebuilding
	}
	r.builds[view] = &track{view: current.view, generation: &generation{view: view}}
	return current, nil
}

// endBuild drops the generation that is not in use, and logs the result.
func (r *Runner) endBuild(ctx context.Context, b build, failure error) {
	view, swapped := b.fresh.view.Name, b.fresh.generation.current
	unused := b.fresh
	if swapped {
		unused = b.old
	}
	if err := r.drop(ctx, unused.generation); err != nil {
		r.o.Log.Warn("views: cleanup of old rows deferred until restart", "view", view, "reason", err)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.builds, view)
	if swapped {
		r.logFinished(view, r.positionOf(view), b.began)
	} else {
		r.o.Log.Warn("views: rebuild failed; the previous rows stay", "view", view, "error", failure)
	}
}

// fillAndCheck applies the log to empty generations, and checks them after its first events.
func (r *Runner) fillAndCheck(ctx context.Context, group []*track) error {
	if err := r.fill(ctx, group, checkedEvents); err != nil {
		return err
	}
	if err := r.checkBuilds(ctx, group); err != nil {
		return err
	}
	return r.fill(ctx, group, math.MaxInt)
}

// fill applies events up to the tail's mark, or about so many, to generations at the same position.
// It then frees their memory for the next step.
func (r *Runner) fill(ctx context.Context, group []*track, events int) error {
	limit := r.eventsIn(rebuildBatches)
	for more := true; more && events > 0; events -= limit {
		r.applying.Lock()
		end := r.end
		r.applying.Unlock()
		batch, err := r.readBatch(ctx, end.position, limit, group...)
		if err != nil {
			return err
		}
		more = len(batch) == limit
		if more {
			end = markOf(&batch[len(batch)-1])
		}
		if err := r.applyBatch(ctx, group, batch, end); err != nil {
			return err
		}
		for _, t := range group {
			if why := r.stopped(t); why != "" {
				return fmt.Errorf("%s: %w: %s", t.view.Name, ErrStopped, why)
			}
		}
	}
	for _, t := range group {
		t.release()
	}
	return nil
}

// swap tries to take over until the new generation has caught up and no reader is in the way.
func (r *Runner) swap(ctx context.Context, b build) error {
	for {
		over, err := r.takeOver(ctx, b.old, b.fresh)
		if err != nil && r.db.busy(err) { // the tail continues meanwhile
			err = clock.Sleep(ctx, takeOverPause)
		}
		if over || err != nil {
			return err
		}
		if err := r.fill(ctx, []*track{b.fresh}, math.MaxInt); err != nil {
			return err
		}
	}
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
		if err := tx.engine.patience(ctx, swapLockWait); err != nil {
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

// drop removes a generation that is not in use, even if ctx has ended. It has no deadline: it may
// wait for another rebuild's indexes, which take longer as the log grows.
func (r *Runner) drop(ctx context.Context, g *generation) error {
	ctx = context.WithoutCancel(ctx)
	return r.db.write(ctx, func(tx *Tx) error {
		if err := tx.engine.patience(ctx, dropLockWait); err != nil {
			return err
		}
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
