package lossguard

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/rails"
)

const (
	// Interval is how often a node compares the log and the shared database with what it has
	// seen, and so how old its stored marks may be.
	Interval = time.Second
	// historyLimit bounds one comparison: a server that does not answer is asked again.
	historyLimit = 10 * time.Second
)

// Guard stops a node whose log or shared database goes back in time. Every payment and SMS
// first checks that the log still has all that the node has seen, and so does a write after an
// outage, so none depends on the periodic check coming in time.
type Guard struct {
	store  eventstore.Store
	db     *pgsql.Shared // nil: there is none
	keeper follow.Keeper
	stop   atomic.Pointer[error] // the mismatch; see check for how long it lasts
	failed string                // the code of why the last check of a stopped node had no result

	acks acknowledgments

	turn    chan struct{} // held while the log is checked
	checks  atomic.Int64  // how many checks have begun
	checked int64         // which of them succeeded last
	newest  EventMark     // it advances only after the log was found to have it still

	seen    atomic.Uint64 // the position of newest
	cleared atomic.Uint64 // doubts, as of the start of the last check that succeeded

	mark, saved Mark                 // used by one poll at a time
	polled      atomic.Pointer[Mark] // mark without its event, for checks that run beside a poll

	local    bool       // the log is in the data directory, which stores a mark
	noting   sync.Mutex // held by noteNewest
	notedPay time.Time  // when a payment last stored the mark
}

// GuardOptions name what a guard compares.
type GuardOptions struct {
	Store        eventstore.Store
	DB           *pgsql.Shared // nil: there is none
	Keeper       follow.Keeper // of the data directory's mark; nil: it is kept in memory
	Idle, Serves bool          // the process only reads, or is a service
}

// OpenGuard compares the data directory and the shared database with the log. run, unless nil, keeps doing so.
func OpenGuard(ctx context.Context, o GuardOptions) (g *Guard, run func(context.Context) error, err error) {
	g = &Guard{store: o.Store, db: o.DB, keeper: o.Keeper, turn: make(chan struct{}, 1)}
	if g.keeper == nil {
		g.keeper = &follow.Memory{}
	}
	if g.saved, err = LoadMark(g.keeper); err != nil {
		return nil, nil, err
	}
	if g.mark, err = Identify(ctx, g.store); err != nil {
		return nil, nil, err
	}
	if err := g.saved.Compare(ctx, g.store, g.mark, ErrDirectoryEpoch); err != nil {
		return nil, nil, err
	}
	if g.db != nil {
		g.mark.Beat, g.mark.Committed = g.saved.Beat, g.saved.Committed
		if err := g.db.Make(ctx, Table); err != nil {
			return nil, nil, err
		}
	}
	if g.db == nil && !g.store.Caps().Shared { // nothing can change under the process that holds the lock
		g.mark.Event, g.local = g.saved.Event, o.Keeper != nil
		if !o.Idle {
			g.save()
		}
		if g.local && o.Serves {
			run = func(ctx context.Context) error {
				for range clock.Ticks(ctx, Interval) {
					g.noteNewest(ctx, false)
				}
				return ctx.Err()
			}
		}
		return g, run, nil
	}
	if err := g.poll(ctx); err != nil {
		return nil, nil, err
	}
	return g, g.run, nil
}

// Acknowledged is the position of the node's newest write to a remote store, or 0.
func (g *Guard) Acknowledged() eventstore.Position { return g.acks.position() }

func (g *Guard) run(ctx context.Context) error {
	tick := time.NewTicker(Interval)
	defer tick.Stop()
	for ended := false; !ended; {
		limit := historyLimit
		select {
		case <-tick.C:
		case <-ctx.Done(): // the last marks cover all that the node has written
			ended, limit = true, Interval
		}
		parent := ctx
		if ended {
			parent = context.WithoutCancel(ctx)
		}
		once, cancel := context.WithTimeout(parent, limit)
		g.check(once)
		cancel()
	}
	return ctx.Err()
}

// poll compares everything once, and stores the marks.
func (g *Guard) poll(ctx context.Context) error {
	own := g.mark
	own.Event = EventMark{}
	g.polled.Store(&own)
	last, err := eventstore.Last(ctx, g.store)
	if err != nil {
		_, behind := g.advance(ctx, EventMark{}) // to its readers, an older log may look corrupt
		return errors.Join(behind, err)
	}
	log, err := Identify(ctx, g.store)
	if err != nil {
		return err
	}
	if err := g.mark.Compare(ctx, g.store, log, ErrDirectoryEpoch); err != nil {
		return err
	}
	if log.Event, err = g.advance(ctx, markOf(&last)); err != nil {
		return err
	}
	log.Beat, log.Committed = g.mark.Beat, g.mark.Committed
	g.mark = log
	if g.db != nil {
		err = g.pollDatabase(ctx)
	}
	if !IsMismatch(err) {
		g.save()
	}
	return err
}

func (g *Guard) pollDatabase(ctx context.Context) error {
	db, _, err := ReadDatabaseMark(ctx, g.db)
	if err != nil {
		return err
	}
	if g.mark.Ledger == "" && db.Ledger != "" { // another node may have written the first event just now
		if g.mark, err = Identify(ctx, g.store); err != nil {
			return err
		}
	}
	if err := CheckDatabase(ctx, g.store, g.mark, g.mark, db); err != nil {
		return err
	}
	next := g.mark
	next.Beat = db.Beat
	if db.Event.Position > next.Event.Position { // another node has seen more, unless the log has moved
		if db.Event, err = db.Event.Find(ctx, g.store); err != nil {
			return err
		}
		if db.Event.Position > next.Event.Position {
			next.Event = db.Event
		}
	}
	beat, err := WriteDatabaseMark(ctx, g.db, next.Epoch, next)
	if beat > 0 { // if it was refused, the next poll finds out why
		g.mark.Beat, g.mark.Committed = beat, true
	}
	return err
}

// save stores the data directory's mark. A full disk must not stop the node: the older mark is still true.
func (g *Guard) save() {
	if g.mark == g.saved {
		return
	}
	if err := SaveMark(g.keeper, g.mark); err != nil {
		slog.Debug("history check: cannot save "+File, "error", err)
		return
	}
	g.saved = g.mark
}

// noteNewest stores the newest event of a local log, so that an older copy of the log is noticed
// after a crash, when no checkpoint covers it yet. Payments do so at most once per Interval:
// only a copy that was taken within that time before the crash passes.
func (g *Guard) noteNewest(ctx context.Context, paying bool) {
	g.noting.Lock()
	defer g.noting.Unlock()
	if paying {
		if time.Since(g.notedPay) < Interval {
			return
		}
		g.notedPay = time.Now()
	}
	last, err := eventstore.Last(ctx, g.store)
	if err != nil || markOf(&last) == g.saved.Event {
		return
	}
	if log, err := Identify(ctx, g.store); err == nil { // else the older mark is still true
		log.Event = markOf(&last)
		g.mark = log
		g.save()
	}
}

// CheckLog returns nil if the log has everything that the node had seen before the call, and
// after an outage also what the other nodes have recorded in the shared database.
// Concurrent callers share a check that begins after each of their calls.
func (g *Guard) CheckLog(ctx context.Context) error {
	if err := g.stop.Load(); err != nil {
		return *err
	}
	if !g.store.Caps().Shared {
		return nil
	}
	_, err := g.advance(ctx, EventMark{})
	return g.stopOn(err)
}

// advance checks the log, and returns the newest event that the node has seen. last, if given,
// was read before the call.
func (g *Guard) advance(ctx context.Context, last EventMark) (EventMark, error) {
	begun := g.checks.Load()
	select {
	case g.turn <- struct{}{}:
		defer func() { <-g.turn }()
	case <-ctx.Done():
		return EventMark{}, ctx.Err()
	}
	if g.checked <= begun {
		n := g.checks.Add(1)
		// A check that waited through an outage may have read some of its marks before the restore.
		for again := true; again; again = g.cleared.Load() != g.doubts() {
			if err := g.findSeen(ctx); err != nil {
				return EventMark{}, err
			}
		}
		g.checked = n
	}
	if last.Position > g.newest.Position {
		g.newest = last
	}
	g.seen.Store(uint64(g.newest.Position))
	return g.newest, nil
}

// findSeen looks for the marks in the log, and clears the doubts that arose before the call. It
// needs the turn.
func (g *Guard) findSeen(ctx context.Context) error {
	doubts := g.doubts()
	inDoubt := doubts != g.cleared.Load()
	unchecked := g.acks.unchecked()
	if inDoubt {
		unchecked = append(unchecked, g.received()...)
	}
	if err := findAll(ctx, g.store, append([]EventMark{g.newest}, unchecked...)); err != nil {
		return err
	}
	if err := g.checkReusedPositions(ctx, unchecked, doubts); err != nil {
		return err
	}
	if inDoubt && g.db != nil {
		if err := g.checkSharedMark(ctx); err != nil {
			return err
		}
	}
	for _, m := range unchecked {
		if m.Position > g.newest.Position {
			g.newest = m
		}
	}
	g.acks.checked(unchecked)
	g.cleared.Store(doubts)
	return nil
}

// received has the newest event that the node's subscription has delivered, if any. Another node
// may have written it since the last poll.
func (g *Guard) received() []EventMark {
	log, ok := g.store.(interface{ Newest() *eventstore.Recorded })
	if !ok || log.Newest() == nil {
		return nil
	}
	return []EventMark{markOf(log.Newest())}
}

// Payments puts the guard before every rail of a dispatcher.
func (g *Guard) Payments(o raildispatch.Options) raildispatch.Options {
	if g.db == nil && !g.store.Caps().Shared && !g.local {
		return o
	}
	o.Rail = checkedRail{o.Rail, g}
	for merchant, r := range o.Own {
		o.Own[merchant] = checkedRail{r, g}
	}
	for i, r := range o.Others {
		o.Others[i] = checkedRail{r, g}
	}
	return o
}

// checkedRail pays only while the log is intact.
type checkedRail struct {
	rails.Rail
	guard *Guard
}

// Unwrap lets rails.As find what the rail offers.
func (r checkedRail) Unwrap() rails.Rail { return r.Rail }

// Pay implements rails.Rail.
func (r checkedRail) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	if err := r.guard.CheckLog(ctx); err != nil {
		return rails.Result{}, err
	}
	if r.guard.local {
		r.guard.noteNewest(ctx, true)
	}
	return r.Rail.Pay(ctx, p)
}
