package projections

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
)

// DefaultBatch is how many events a transaction takes at most. A row that is
// touched several times is written once per batch, and so is a page of an index,
// so more is cheaper; but a reader may have to wait for a whole batch: this many
// are some 150 ms, and 10 MB of memory.
const DefaultBatch = 8_192

// DefaultGather is the pause between two commits under load, while readers are expected.
const DefaultGather = 50 * time.Millisecond

// A runner whose database or store fails tries again after 100 ms, then twice as
// long each time, up to 5 s: a full disk or a restarted server heals by itself.
const (
	firstRetry = 100 * time.Millisecond
	lastRetry  = 5 * time.Second
)

// RunnerOptions of a Runner; the zero value is good.
type RunnerOptions struct {
	Log *slog.Logger
	// Batch is the most events in a transaction; 0 is DefaultBatch. Four times as many
	// go while views catch up with what the log had when the runner began.
	Batch int
	// Gather is for how long events are collected while no reader waits; 0 follows the load, less is none.
	Gather time.Duration
	// Applied is told of every batch of the log's end when it is in the views, and
	// when work on it began, for metrics and traces. It must return soon and keep
	// nothing of the events. Default nobody.
	Applied func(events []Event, began time.Time)
}

// Runner keeps views up to date with a store. Make one with NewRunner and call
// Run once; all other methods may be called concurrently, also before Run.
type Runner struct {
	foreign map[string]bool // under mu: the views that StandBy last saw in another version

	store eventstore.Store
	db    *DB
	views []*View
	kinds map[string]int // numbers, from 1, of the types that some view reads
	o     RunnerOptions

	// applying is held while events are applied. It guards end; a change of joined needs mu too.
	applying sync.Mutex
	end      mark     // how far the tail has applied
	joined   []*track // the views that the tail feeds

	claimed atomic.Bool   // the database says that the views are this log's
	standby atomic.Bool   // from StandBy until Run has opened the views
	waiting atomic.Int64  // readers in WaitFor
	waited  atomic.Int64  // when a reader last found a view behind, in Unix nanoseconds
	nudge   chan struct{} // says that a reader began to wait, or that the writer's channel is full

	recent recentEvents

	mu      sync.Mutex
	tracks  map[string]*track // by view; marks in them change under mu
	builds  map[string]*track // by view: what Rebuild is at work on
	changed chan struct{}     // closed when a mark has changed
	failure error             // why the last session ended
	rate    rate

	progress   map[string]*progress // under mu, by view
	peerBuilds bool                 // under mu: StandBy last saw another process rebuild a view
}

// NewRunner makes a runner. Views are independent of each other; their names and
// those of their tables differ.
func NewRunner(store eventstore.Store, db *DB, views []*View, o RunnerOptions) (*Runner, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Batch <= 0 {
		o.Batch = DefaultBatch
	}
	r := &Runner{
		store: store, db: db, views: views, o: o, kinds: map[string]int{}, progress: map[string]*progress{},
		tracks: map[string]*track{}, builds: map[string]*track{}, foreign: map[string]bool{}, changed: make(chan struct{}), nudge: make(chan struct{}, 1),
	}
	names := map[string]bool{}
	for _, v := range views {
		r.progress[v.Name] = new(progress)
		db.versions.Store(v.Name, int64(v.Version))
		for _, n := range append(v.tableNames(), "view "+v.Name) {
			if names[n] {
				return nil, fmt.Errorf("create view runner: two views use %q", n)
			}
			names[n] = true
		}
		for _, t := range v.Types {
			if r.kinds[t] == 0 {
				r.kinds[t] = len(r.kinds) + 1
			}
		}
	}
	return r, nil
}

// Run follows the store until ctx ends (then it returns nil), the store is found
// corrupt, the database is closed or has another ledger's views. Other faults are logged, shown by Status,
// and tried again.
func (r *Runner) Run(ctx context.Context) error {
	for attempt := 0; ; attempt++ {
		began := time.Now()
		err := r.session(ctx)
		if ctx.Err() != nil {
			return nil
		}
		r.note(err)
		if r.db.replace != nil && damaged(err) {
			r.o.Log.Error("views: file is corrupt; rebuilding from the log, no data is lost", "error", err)
			if err := r.db.renew(ctx); err != nil {
				r.o.Log.Error("views: cannot replace the corrupt file", "error", err)
			}
		}
		if errors.Is(err, eventstore.ErrCorrupt) || errors.Is(err, ErrClosed) || errors.Is(err, ErrOtherLedger) {
			return fmt.Errorf("update views: %w", err)
		}
		if time.Since(began) > lastRetry {
			attempt = 0
		}
		delay := backoff.Delay(attempt, firstRetry, lastRetry)
		if errors.Is(err, errOvertaken) {
			r.o.Log.Info("views: continuing from the stored position", "reason", err, "retry_in", delay)
		} else {
			r.o.Log.Warn("views: update failed", "error", err, "retry_in", delay)
		}
		if clock.Sleep(ctx, delay) != nil {
			return nil
		}
	}
}

func (r *Runner) note(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failure = asFull(err)
	r.broadcast()
}

// broadcast wakes who waits for a change. It needs mu.
func (r *Runner) broadcast() {
	close(r.changed)
	r.changed = make(chan struct{})
}

// session runs from the durable marks until something fails. What the last
// session may have left half done is not looked at: the marks tell.
func (r *Runner) session(ctx context.Context) error {
	behind, err := r.open(ctx)
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var wg sync.WaitGroup
	for position, group := range byPosition(behind) {
		wg.Go(func() {
			if err := r.catchUp(ctx, group); err != nil {
				stop(fmt.Errorf("catch up views from position %d: %w", position, err))
			}
		})
	}
	history, err := r.store.Tail(ctx)
	if err != nil {
		return err
	}
	events := make(chan Event, r.o.Batch)
	wg.Go(func() { stop(r.tail(ctx, events, history)) })
	wg.Go(func() {
		select {
		case err := <-r.db.damage:
			stop(fmt.Errorf("read views: %w", err))
		case <-ctx.Done():
		}
	})
	wg.Go(func() { stop(r.write(ctx, events, history)) })
	wg.Wait()
	return context.Cause(ctx)
}

// open reads the marks. The views that are furthest make the tail; the others
// are returned and have to catch up. A view that had stopped is tried again: a
// later release may know the event.
func (r *Runner) open(ctx context.Context) (behind []*track, err error) {
	origin, err := owner(ctx, r.store)
	if err != nil {
		return nil, err
	}
	history, err := r.store.Tail(ctx)
	if err != nil {
		return nil, err
	}
	current, err := r.db.prepare(ctx, r.views, origin, history, func(m mark) (bool, error) { return fits(ctx, r.store, m) })
	if err != nil {
		return nil, err
	}
	r.claimed.Store(origin != "")
	tracks := map[string]*track{}
	for _, v := range r.views {
		tracks[v.Name] = newTrack(v, current[v.Name], r.kinds)
		tracks[v.Name].generation.stopped = ""
		if current[v.Name].position < history {
			tracks[v.Name].history = history
		}
	}
	r.applying.Lock()
	defer r.applying.Unlock()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.end, r.joined, r.tracks, r.peerBuilds = mark{}, nil, tracks, false
	r.standby.Store(false)
	for name, t := range tracks {
		if t.generation.position == 0 {
			r.progress[name].refillTo = history
		}
		r.logRefill(t, history)
		if t.generation.position > r.end.position {
			r.end = t.generation.mark
		}
	}
	for _, v := range r.views {
		if t := r.tracks[v.Name]; t.generation.position == r.end.position {
			r.joined = append(r.joined, t)
		} else {
			behind = append(behind, t)
		}
	}
	r.failure = nil
	r.broadcast()
	return behind, nil
}
