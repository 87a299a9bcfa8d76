package projections

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// tail subscribes behind the tail's mark and hands decoded events on. Decoding
// runs beside the writing, and the channel bounds how far it is ahead.
//
// It asks for all types: an event that no view reads still moves the marks, so
// that a reader who waits for its own command's position is always answered.
func (r *Runner) tail(ctx context.Context, events chan<- Event, history eventstore.Position) error {
	defer r.recent.reset()
	r.applying.Lock()
	after := r.end.position
	r.applying.Unlock()
	return r.store.Subscribe(ctx, after, eventstore.Filter{}, func(ctx context.Context, n eventstore.Notice) error {
		if n.Kind != eventstore.EventNotice {
			return nil
		}
		kind := r.kinds[n.Event.Type]
		e := decodeKind(n.Event, kind, kind > 0)
		if e.Position > history {
			r.recent.add(&e)
		}
		select {
		case events <- e:
		case <-ctx.Done():
			return ctx.Err()
		}
		if len(events) == cap(events) {
			r.hurry()
		}
		return nil
	})
}

// write applies batches of what tail hands on, until ctx ends or a batch fails.
// Events up to history were in the log when the session began.
func (r *Runner) write(ctx context.Context, events <-chan Event, history eventstore.Position) error {
	var batch []Event
	var committed time.Time
	for pause := r.pause(0); ; {
		var err error
		if batch, err = r.gather(ctx, events, batch[:0], pause, committed, history); err != nil {
			return err
		}
		end := markOf(&batch[len(batch)-1])
		r.mu.Lock()
		r.expect(end.position)
		r.mu.Unlock()
		r.applying.Lock()
		began := time.Now()
		if err = r.applyBatch(ctx, r.joined, batch, end); err == nil {
			r.end = end
		}
		r.applying.Unlock()
		if err != nil {
			return err
		}
		pause, committed = r.pause(len(batch)), time.Now()
		if r.o.Applied != nil {
			r.o.Applied(batch, began)
		}
		if clear(batch); cap(batch) > 2*r.o.Batch && end.position >= history { // history is over, and its memory with it
			batch = nil
		}
	}
}

// A commit costs the pages that it touches, and a payout whose events share a batch is written once.
// So events are gathered until a reader waits, or for maxPause.
const (
	quietBatch   = 8 // events of one payout, SMS included
	quietPause   = 200 * time.Millisecond
	eventPause   = 2 * time.Millisecond   // for each event of the last commit
	maxPause     = 400 * time.Millisecond // outlasts most payouts, whose rows are then written once
	readerMemory = 10 * time.Second       // for how long after a reader has waited another is expected
)

// pause returns for how long to gather, after a commit of so many events. Under load it stays short where
// readers are expected, since they wait for the whole batch. Those of other nodes cannot end a pause, so on a
// shared database it is long only under a load that keeps the commits large.
func (r *Runner) pause(events int) time.Duration {
	byLoad := min(time.Duration(events)*eventPause, maxPause)
	switch {
	case r.o.Gather != 0:
		return r.o.Gather
	case r.db.dialect.shared && events <= quietBatch:
		return 0
	case r.db.dialect.shared && r.expectsReaders():
		return min(byLoad, DefaultGather)
	case r.db.dialect.shared:
		return byLoad
	case r.expectsReaders() && events > quietBatch:
		return DefaultGather
	}
	return max(byLoad, quietPause)
}

func (r *Runner) expectsReaders() bool {
	return time.Since(time.Unix(0, r.waited.Load())) < readerMemory
}

// gather waits for an event and takes what else is there. If no reader waits, it also
// takes what comes during the pause. Of history it takes a large batch: it is sure to come, and who waits
// waits for the end of it.
func (r *Runner) gather(ctx context.Context, events <-chan Event, batch []Event, pause time.Duration, committed time.Time, history eventstore.Position) ([]Event, error) {
	for {
		select {
		case e := <-events:
			batch = append(batch, e)
		case <-ctx.Done():
			return nil, ctx.Err()
		}
		if len(batch) == r.eventsIn(historyBatches) {
			return batch, nil
		}
		if batch[len(batch)-1].Position >= history {
			break
		}
	}
	if len(batch) >= r.o.Batch {
		return batch, nil
	}
	if batch = r.drain(events, batch); len(batch) == r.o.Batch {
		return batch, nil
	}
	if r.db.dialect.shared && r.o.Gather == 0 { // the load that set the pause may be over
		pause -= time.Since(committed)
	}
	if pause <= 0 || r.waiting.Load() > 0 {
		return batch, nil
	}
	// Events are left in the channel meanwhile: to wake for each costs more than to take it.
	timer := time.NewTimer(pause)
	defer timer.Stop()
	for {
		select {
		case <-timer.C:
			return r.drain(events, batch), nil
		case <-r.nudge:
			if batch = r.drain(events, batch); len(batch) == r.o.Batch || r.waiting.Load() > 0 {
				return batch, nil
			}
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// hurry wakes the writer from its pause between two commits.
func (r *Runner) hurry() {
	select {
	case r.nudge <- struct{}{}:
	default:
	}
}

// drain takes what is in the channel, as far as the batch has room.
func (r *Runner) drain(events <-chan Event, batch []Event) []Event {
	for len(batch) < r.o.Batch {
		select {
		case e := <-events:
			batch = append(batch, e)
		default:
			return batch
		}
	}
	return batch
}
