package ledger

import (
	"container/list"
	"runtime"
	"sync/atomic"
)

// loop owns the states of the streams that hash to it. Only its own goroutine
// touches them.
//
// While a round is being stored, the loop may decide the next one, as if the one
// before were stored already. Nothing of the next is handed to the store before that
// is known. If the round before fails, in part or in whole, the next is taken back:
// its states are forgotten and its tasks are decided again. So a write never stands
// on one that is not there, and there are never more than two rounds.
type loop struct {
	l      *Ledger
	queue  *queue
	states map[string]*list.Element // stream → *state, in order of use
	used   *list.List
	doubts map[string]*doubt // by stream: what was appended without an answer
	loads  map[string]*load  // by stream; none of these is among states

	records int      // in the states, see weigh
	due     []*state // for a snapshot

	batch   []*task           // room for what is taken from the queue
	free    []*round          // that are not in use
	flying  *round            // being stored by the committer; nil: none
	launch  chan *round       // to the committer
	looks   uint64            // how often tasks were taken to be decided
	away    error             // why the store can't be asked while these are decided
	beaten  bool              // the last round that failed did so because other ledgers were first, and for nothing else
	folded  map[string]*state // states that were folded together, see foldAhead
	last    uint64            // number of the last round that was begun
	durable atomic.Uint64     // and of the last that was stored; the committer sets it too

	// calm: store what is decided before anything more is, because somebody waits
	// for a moment in which all that the states hold is durable.
	calm bool
}

func newLoop(l *Ledger) *loop {
	return &loop{
		l:      l,
		queue:  newQueue(l.o.QueueLength),
		states: make(map[string]*list.Element),
		used:   list.New(),
		doubts: make(map[string]*doubt),
		loads:  make(map[string]*load),
		folded: make(map[string]*state),
		free:   []*round{newRound(), newRound()},
		launch: make(chan *round),
	}
}

// run works until the queue is closed and empty, and no load runs.
func (lp *loop) run() {
	defer close(lp.launch)
	for {
		if lp.calm {
			lp.settleDown()
		}
		lp.finishLoads()
		lp.gather()
		batch, open := lp.queue.take(lp.batch[:0], lp.l.o.batch)
		lp.batch = batch[:0]
		switch {
		case len(batch) > 0:
			lp.work(batch)
		case lp.flying != nil:
			select {
			case <-lp.queue.filled:
			case <-lp.flying.stored:
				lp.flying.stored <- struct{}{}
				lp.settleDown()
			}
		case open || len(lp.loads) > 0:
			<-lp.queue.filled
		default:
			return
		}
	}
}

// settleDown waits until all that was decided is durable.
func (lp *loop) settleDown() {
	var again []*task
	if lp.flying != nil {
		again, _ = lp.land()
	}
	lp.settled()
	lp.work(again)
}

// gather lets callers who were just answered, and are about to ask again, do so: they
// share this round's sync then instead of waiting for the next. Where there are many
// already, or others may still join while the last round is being stored, there is no
// time to lose.
func (lp *loop) gather() {
	if n := lp.queue.len(); n == 0 || n >= leastPart || lp.flying != nil {
		return
	}
	for range 3 {
		runtime.Gosched()
	}
}

// work decides a batch and has it stored, and again those of it whose stream another
// writer moved on meanwhile.
func (lp *loop) work(batch []*task) {
	for len(batch) > 0 {
		n := len(lp.free) - 1
		r := lp.free[n]
		lp.free = lp.free[:n]
		lp.last++
		r.reset(lp.last)
		lp.decide(r, batch)
		ahead := lp.flying != nil
		if ahead {
			batch = lp.join(r, batch)
		}
		if r.empty() {
			lp.free = append(lp.free, r)
			return
		}
		var again []*task
		if ahead {
			var failed bool
			if again, failed = lp.land(); failed && lp.beaten {
				again = append(again, lp.takeOut(r)...)
			} else if failed {
				batch = append(again, lp.takeBack(r, batch)...)
				continue
			}
		}
		clear(batch)
		// Whoever one round answers asks during the next. So if there was something to
		// decide while the last one was stored, or is now, there will be again. If not,
		// all callers are in this round: spare them the way over another goroutine.
		if len(r.tasks) > 0 && !lp.calm && (ahead || lp.queue.len() > 0) {
			lp.flying = r
			lp.launch <- r
		} else {
			again = append(again, lp.store(r)...)
		}
		batch = again
	}
}

// join takes who comes while the last round is being stored into the next one, r: they
// share its sync.
func (lp *loop) join(r *round, batch []*task) []*task {
	for !lp.calm && len(batch) < lp.l.o.batch {
		if lp.queue.len() == 0 {
			select {
			case <-lp.flying.stored:
				lp.flying.stored <- struct{}{}
				return batch
			case <-lp.queue.filled:
			}
		} else if len(lp.flying.stored) > 0 {
			return batch
		}
		n := len(batch)
		batch, _ = lp.queue.take(batch, lp.l.o.batch-n)
		lp.decide(r, batch[n:])
	}
	return batch
}

// takeBack undoes a round that was decided on top of one that failed. It returns
// the tasks that are not answered yet.
func (lp *loop) takeBack(r *round, batch []*task) []*task {
	for _, t := range r.tasks {
		lp.forget(t.stream)
	}
	lp.free = append(lp.free, r)
	return batch
}

// settled is a moment in which all that the states hold is durable: snapshots are
// taken, and states may leave.
func (lp *loop) settled() {
	lp.calm = false
	lp.trim()
}
