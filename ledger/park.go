package ledger

import (
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/internal/clock/patience"
)

// loadWait is how long callers with patience.Short wait for a load. It counts from the start of the
// load, so that they soon stop occupying the slots and workers that other merchants need.
const loadWait = 2 * time.Second

// parked is a task that waits for a load. The loop, a timer and the task's caller may each end the
// wait: the task belongs to the first that claims it.
type parked struct {
	task    *task
	load    *load
	claimed atomic.Bool
}

func (p *parked) claim() bool { return p.claimed.CompareAndSwap(false, true) }

func (p *parked) reject() {
	if p.claim() {
		p.task.finish(Result{Err: p.load.rejection()})
	}
}

// rejection is the error of a task that does not wait for the load.
func (ld *load) rejection() error {
	if ld.merchant == "" {
		return ErrBusy
	}
	at := ld.progress()
	return fmt.Errorf("merchant %s: %w (%d of %d events): %w", at.Merchant, ErrLoading, at.Loaded, at.Total, ErrBusy)
}

// park sets a task aside until its stream is loaded.
func (lp *loop) park(t *task) {
	ld := lp.loads[t.stream]
	p := &parked{task: t, load: ld}
	if len(ld.parked) >= lp.l.o.QueueLength {
		ld.parked = slices.DeleteFunc(ld.parked, func(p *parked) bool { return p.claimed.Load() })
	}
	// The other streams record facts such as a login, which nobody would send again.
	optional := ld.merchant != ""
	hurried := optional && patience.IsShort(t.ctx)
	wait := loadWait - time.Since(ld.began)
	tooLate := hurried && wait <= 0
	if tooLate || len(ld.parked) >= lp.l.o.QueueLength {
		p.reject()
		return
	}
	ld.parked = append(ld.parked, p)
	if optional {
		t.parked.Store(p)
	}
	if hurried {
		time.AfterFunc(wait, p.reject)
	}
}

// finishLoads caches the states that are loaded, and returns their tasks to the queue. The loop must
// hold no undecided task, which would overtake them.
func (lp *loop) finishLoads() {
	for stream, ld := range lp.loads {
		if !ld.done.Load() {
			continue
		}
		delete(lp.loads, stream)
		err := ld.err
		if err == nil {
			err = lp.cache(ld.st) // not as looked at: others may have written since its last read
		}
		var waiting []*task
		for _, p := range ld.parked {
			switch {
			case !p.claim():
			case err != nil:
				p.task.finish(Result{Err: err})
			default:
				waiting = append(waiting, p.task)
			}
		}
		lp.queue.putBack(waiting)
	}
}
