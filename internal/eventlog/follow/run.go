package follow

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/patience"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
)

// Follower carries out the work that a store's events call for. One Run at a time.
type Follower struct {
	o        Options
	h        Handler
	beginner Beginner // h, if it is one
	cursor   consumer.Cursor
	movable  clock.Movable // nil unless Options.Clock is one

	mu       sync.Mutex
	work     sync.Cond // a worker may find something in the queue
	room     sync.Cond // the reader may open more
	slot     sync.Cond // yielded work may resume
	set      *openSet
	position eventstore.Position
	last     lastEvent
	event    eventstore.Recorded // what the handler reads, of the reader alone
	stopping bool
	paused   bool // the reader waits for room
	workers  int  // goroutines
	resting  int  // of them, those that wait
	begun    int  // pieces of work that a Beginner has in its slots
	yielded  int  // those that have given up their slot
	resuming int  // of these, those that wait for one
	done     sync.WaitGroup
	alarm    *time.Timer // for what waits to be tried again; nil before there is any
	rang     time.Time   // when the alarm last rang, or Run began

	dirty chan struct{} // something is to be saved
}

// New is a follower that h works for.
func New(o Options, h Handler) *Follower {
	if o.Workers <= 0 {
		o.Workers = DefaultWorkers
	}
	if o.MaxOpen <= 0 {
		o.MaxOpen = DefaultMaxOpen
	}
	if o.SaveEvery <= 0 {
		o.SaveEvery = DefaultSaveEvery
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	f := &Follower{o: o, h: h, cursor: consumer.Cursor{Store: o.Store, Keeper: o.Keeper}, set: newOpenSet(nil), dirty: make(chan struct{}, 1)}
	f.work.L, f.room.L, f.slot.L = &f.mu, &f.mu, &f.mu
	f.beginner, _ = h.(Beginner)
	f.movable, _ = o.Clock.(clock.Movable)
	return f
}

// Run follows the store until ctx ends, the store closes or an event can't be
// read. It then lets work under way finish for a short while, saves the
// checkpoint and returns why it ended. It may be run again, and goes on from the checkpoint: another
// process may have worked meanwhile.
func (f *Follower) Run(ctx context.Context) error {
	f.mu.Lock()
	f.set, f.position, f.last = newOpenSet(nil), 0, lastEvent{}
	f.stopping, f.workers, f.resting, f.begun = false, 0, 0, 0
	f.rang = time.Now()
	f.mu.Unlock()
	if err := f.restore(ctx); err != nil {
		return fmt.Errorf("follow events for %s: %w", f.o.Name, err)
	}
	workCtx, endWork := context.WithCancel(patience.Short(context.WithoutCancel(ctx)))
	defer endWork()
	defer f.stopWith(ctx)() // the reader may be waiting for room

	saver := make(chan struct{})
	var saving sync.WaitGroup
	saving.Go(func() { f.saveLoop(saver) })

	err := f.o.Store.Subscribe(ctx, f.position, f.o.Filter, func(ctx context.Context, n eventstore.Notice) error {
		return f.notice(ctx, workCtx, n)
	})

	f.stop()
	grace := time.AfterFunc(stopGrace, endWork)
	f.done.Wait()
	grace.Stop()
	close(saver)
	saving.Wait()
	f.mu.Lock()
	if f.alarm != nil {
		f.alarm.Stop()
		f.alarm = nil // it would start the next run's workers with this run's context
	}
	f.mu.Unlock()
	return fmt.Errorf("follow events for %s: %w", f.o.Name, errors.Join(err, f.save()))
}

// stopWith stops the follower when ctx ends. release waits for a stop that has begun, which would
// otherwise stop the next run.
func (f *Follower) stopWith(ctx context.Context) (release func()) {
	stopped := make(chan struct{})
	prevent := context.AfterFunc(ctx, func() {
		f.stop()
		close(stopped)
	})
	return func() {
		prevented := prevent()
		if !prevented {
			<-stopped
		}
	}
}

// stop makes the workers end after what they have, and the reader give up.
func (f *Follower) stop() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.stopping = true
	f.work.Broadcast()
	f.room.Broadcast()
}

// notice folds one notice of the subscription.
func (f *Follower) notice(ctx, workCtx context.Context, n eventstore.Notice) error {
	var change Change
	if n.Kind == eventstore.EventNotice {
		var err error
		f.event = n.Event
		if change, err = f.h.Read(&f.event); err != nil {
			return fmt.Errorf("read %s at revision %d of %s: %w", n.Event.Type, n.Event.Revision, n.Event.Stream, err)
		}
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	waits := len(f.set.waits)
	switch n.Kind {
	case eventstore.EventNotice:
		if change.Op == Open && !f.waitForRoom(change.Key) {
			return ctx.Err()
		}
		f.set.apply(&f.event, change)
		f.last = lastEvent{n.Event.Stream, n.Event.Revision, n.Event.ID}
	case eventstore.CaughtUpNotice:
		if !f.set.live {
			f.set.goLive()
		}
	}
	f.position = max(f.position, n.Position)
	f.rouse(workCtx)
	if change.After > 0 || len(f.set.waits) > waits {
		f.arm(workCtx)
	}
	f.room.Signal() // an event may have ended work
	f.touch()
	return nil
}

// waitForRoom blocks while too much is open for one more key. Work ends by
// itself, without the reader, so this can't wait for ever.
func (f *Follower) waitForRoom(key string) bool {
	for f.set.live && !f.stopping && f.set.items[key] == nil && f.full() {
		f.paused = true
		f.room.Wait()
	}
	f.paused = false
	return !f.stopping
}

// rouse wakes or starts as many workers as the queue can use.
func (f *Follower) rouse(ctx context.Context) {
	if !f.set.live || f.stopping {
		return
	}
	need, most := f.set.queue.size, f.o.Workers
	if f.beginner != nil {
		most = 1
	}
	for range min(need, f.resting) {
		f.work.Signal()
	}
	for need -= f.resting; need > 0 && f.workers < most; need-- {
		f.workers++
		if f.beginner != nil {
			f.done.Go(func() { f.begin(ctx, f.beginner) })
		} else {
			f.done.Go(func() { f.serve(ctx) })
		}
	}
}

// serve is a worker.
func (f *Follower) serve(ctx context.Context) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for {
		if f.stopping {
			return
		}
		it := f.set.begin()
		if it == nil {
			f.rest()
			continue
		}
		p := f.pieceOf(it)
		f.mu.Unlock()
		answer := f.handle(ctx, p)
		f.mu.Lock()
		f.end(ctx, it, p, answer)
	}
}

// rest waits for work. It needs the lock, and gives it away meanwhile.
func (f *Follower) rest() {
	f.resting++
	f.work.Wait()
	f.resting--
}

// end puts away what a worker has answered. It needs the lock.
func (f *Follower) end(ctx context.Context, it *item, p *piece, answer Answer) {
	f.set.setForeign(it, p.foreign)
	f.set.end(it, answer, time.Now())
	f.arm(ctx)
	f.room.Signal()
	f.touch()
}

// piece is work as somebody outside the lock needs it.
type piece struct {
	Work
	event    *eventstore.Recorded // nil: it has to be read back
	stream   string
	revision int64
	foreign  bool // another process does it
}

// pieceOf starts a try. It needs the lock.
func (f *Follower) pieceOf(it *item) *piece {
	if f.movable != nil {
		it.dueByClock = f.movable.Now()
	}
	return &piece{
		Work{Key: it.key, Memo: it.memo, Fresh: it.fresh, Attempt: it.attempt, GoOn: f.set.early < f.o.MaxOpen},
		it.event, it.stream, it.revision, false,
	}
}

// othersWork tells whether another process does the piece. Somebody looks again later.
func (f *Follower) othersWork(p *piece) (Answer, bool) {
	p.foreign = f.o.Mine != nil && !f.o.Mine(p.stream)
	return Answer{Outcome: Again, After: othersLook}, p.foreign
}

// read sees to it that the piece has its event.
func (f *Follower) read(ctx context.Context, p *piece) (err error) {
	if p.event == nil {
		if p.event, err = f.readBack(ctx, p.stream, p.revision); err != nil {
			return err
		}
	}
	p.Event = *p.event
	return nil
}

// handle calls the handler outside the lock.
func (f *Follower) handle(ctx context.Context, p *piece) Answer {
	if later, others := f.othersWork(p); others {
		return later
	}
	var answer Answer
	err := f.read(ctx, p)
	if err == nil {
		answer, err = f.h.Handle(ctx, p.Work)
	}
	return f.judge(ctx, p, answer, err)
}

// judge makes a later try of a fault.
func (f *Follower) judge(ctx context.Context, p *piece, answer Answer, err error) Answer {
	if err == nil {
		return answer
	}
	if ctx.Err() == nil {
		f.o.Log.Warn("subscriber: job failed; retrying", "subscriber", f.o.Name, "key", p.Key,
			"stream", p.stream, "revision", p.revision, "attempt", p.Attempt, "error", err)
	}
	return Answer{Again, Backoff(p.Key, p.Attempt, retryBase, retryMax), answer.Also}
}

// arm sets the alarm for the work that is due first. It needs the lock.
func (f *Follower) arm(ctx context.Context) {
	if len(f.set.waits) == 0 || f.stopping {
		return
	}
	// Counted from the last ring, or a busy follower would keep putting off its look at the clock.
	pause := clock.Recheck(f.o.Clock, f.set.waits[0].due.Sub(f.rang))
	left := pause - time.Since(f.rang)
	if f.alarm == nil {
		f.alarm = time.AfterFunc(left, func() { f.ring(ctx) })
		return
	}
	f.alarm.Reset(left)
}

// ring queues the work that is due.
func (f *Follower) ring(ctx context.Context) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.stopping {
		return
	}
	f.rang = time.Now()
	f.set.ripen(f.rang)
	if f.movable != nil {
		f.set.ripenByClock(f.movable.Now())
	}
	f.rouse(ctx)
	f.arm(ctx)
}

func (f *Follower) readBack(ctx context.Context, stream string, revision int64) (*eventstore.Recorded, error) {
	for e, err := range f.o.Store.ReadStream(ctx, stream, revision, eventstore.ReadOptions{Limit: 1}) {
		if err != nil {
			return nil, fmt.Errorf("read revision %d of %s: %w", revision, stream, err)
		}
		if e.Revision == revision {
			return clone(&e), nil
		}
	}
	return nil, fmt.Errorf("read revision %d of %s: not found: %w", revision, stream, eventstore.ErrCorrupt)
}

// Has tells whether there is work for a key, or some that waits.
func (f *Follower) Has(key string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.set.items[key] != nil
}

// Stats is how far a follower is.
type Stats struct {
	Position eventstore.Position // folded up to here
	Active   int                 // open work: queued, under way, or to be tried again
	Parked   int                 // open work that waits for a later event
	Polled   int                 // of Active, what MarkPolled has exempted from MaxOpen
	// WaitingFor is the zero Limit unless work waits for one at this moment.
	WaitingFor Limit
}

// Stats may be called at any time.
func (f *Follower) Stats() Stats {
	f.mu.Lock()
	defer f.mu.Unlock()
	exempt := min(f.set.classes[polled]+f.set.classes[foreign|polled], f.maxPolled())
	return Stats{Position: f.position, Active: f.set.active(), Parked: f.set.idle, Polled: exempt, WaitingFor: f.waitingFor()}
}
