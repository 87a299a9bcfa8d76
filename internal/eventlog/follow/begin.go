package follow

import (
	"context"

	"github.com/amends-ledger/amends/internal/eventlog/consumer"
)

// begin is the one worker of a Beginner: it hands out work until Workers pieces are under way.
func (f *Follower) begin(ctx context.Context, b Beginner) {
	ctx = consumer.WithYield(ctx, f.yield)
	f.mu.Lock()
	defer f.mu.Unlock()
	for !f.stopping {
		var it *item
		if f.begun+f.resuming < f.o.Workers {
			it = f.set.begin()
		}
		if it == nil {
			f.rest()
			continue
		}
		p := f.pieceOf(it)
		f.begun++
		f.done.Add(1)
		f.mu.Unlock()
		f.hand(ctx, b, p, func(answer Answer) {
			defer f.done.Done()
			f.mu.Lock()
			defer f.mu.Unlock()
			f.end(ctx, it, p, answer)
			f.freeSlot()
		})
		f.mu.Lock()
	}
}

// freeSlot needs the lock.
func (f *Follower) freeSlot() {
	f.begun--
	f.slot.Signal()
	if f.set.queue.size > 0 && f.begun+f.resuming < f.o.Workers {
		f.work.Signal()
	}
}

// yield implements consumer.Yield. Work that resumes gets a slot before new work does.
func (f *Follower) yield() (resume func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.yielded == consumer.MaxYielded {
		return func() {}
	}
	f.yielded++
	f.freeSlot()
	return func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.resuming++
		for f.begun >= f.o.Workers {
			f.slot.Wait()
		}
		f.resuming--
		f.yielded--
		f.begun++
	}
}

// hand gives the handler a piece, and ended its answer.
func (f *Follower) hand(ctx context.Context, b Beginner, p *piece, ended func(Answer)) {
	if later, others := f.othersWork(p); others {
		ended(later)
		return
	}
	begin := func() {
		if err := f.read(ctx, p); err != nil {
			ended(f.judge(ctx, p, Answer{}, err))
			return
		}
		b.Begin(ctx, p.Work, func(answer Answer, err error) { ended(f.judge(ctx, p, answer, err)) })
	}
	if p.event == nil { // the store may take its time
		go begin()
		return
	}
	begin()
}
