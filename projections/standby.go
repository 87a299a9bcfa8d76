package projections

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

const (
	// standByEvery is how often a runner that stands by looks how far the views are, and
	// standByWanted how often while a reader waits for them.
	standByEvery  = time.Second
	standByWanted = 5 * time.Millisecond
)

// StandBy watches views that another process keeps in the same database, so that Status and WaitFor
// tell the truth here too. It returns when ctx ends; then Run may take over. A database that is away
// is what Status says.
func (r *Runner) StandBy(ctx context.Context) error {
	r.standby.Store(true)
	for {
		err := r.watch(ctx)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			r.note(err)
		}
		pause := standByEvery
		if r.waiting.Load() > 0 {
			pause = standByWanted
		}
		timer := time.NewTimer(pause)
		select {
		case <-timer.C:
		case <-r.nudge:
			timer.Stop()
		case <-ctx.Done():
			timer.Stop()
			return ctx.Err()
		}
	}
}

// StandsBy reports whether another process writes the views, so that Rebuild is ErrNotRunning here.
func (r *Runner) StandsBy() bool { return r.standby.Load() }

// watch reads the marks.
func (r *Runner) watch(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, pgsql.ResponseLimit)
	defer cancel()
	all, err := generationsIn(ctx, r.db)
	if err != nil {
		return err
	}
	r.applying.Lock()
	defer r.applying.Unlock()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failure, r.end, r.joined = nil, mark{}, nil
	r.peerBuilds = slices.ContainsFunc(all, func(g *generation) bool { return !g.current })
	for _, v := range r.views {
		for _, g := range all {
			if g.view != v.Name || !g.current {
				continue
			}
			if r.foreign[v.Name] = g.version != int64(v.Version); r.foreign[v.Name] {
				continue
			}
			t := r.tracks[v.Name]
			if t == nil || t.generation.number != g.number {
				r.progress[v.Name].refillTo = r.positionOf(v.Name)
				t = newTrack(v, g, r.kinds)
				r.tracks[v.Name] = t
			}
			t.generation.mark, t.generation.stopped = g.mark, g.stopped
			r.joined = append(r.joined, t)
		}
	}
	r.broadcast()
	return nil
}
