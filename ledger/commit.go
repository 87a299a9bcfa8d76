package ledger

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
)

// committer stores rounds while the loop decides the next. It touches no state, and
// leaves a round that did not succeed in every part to the loop.
func (lp *loop) committer() {
	for r := range lp.launch {
		lp.write(r)
		if !r.failed {
			// Before the answers: who looks at once at what was stored need not wait for
			// the next round, even if the loop is still busy with that.
			lp.durable.Store(r.number)
			r.answer()
		}
		r.stored <- struct{}{}
	}
}

// write appends the round's writes with one call, and indexes the keys.
//
// A crash before the append returns leaves nothing or whole commands; a crash after
// it leaves stored answers that callers get by their keys.
func (lp *loop) write(r *round) {
	ctx, cancel := context.WithTimeout(lp.l.work, appendTimeout)
	defer cancel()
	token := lp.l.o.Keys.Begin()
	observer := lp.l.o.Observer
	if observer != nil {
		r.began = time.Now()
	}
	r.results = lp.l.o.Store.AppendBatch(ctx, r.writes)
	if observer != nil {
		r.ended = time.Now()
	}
	entries := r.entries[:0]
	var highest eventstore.Position
	events := 0
	for i, t := range r.tasks {
		res := &r.results[i]
		if res.Err == nil {
			entries = append(entries, keyindex.Entry{ID: lp.l.keyOf(t.stream, t.meta.ID), Revision: t.decided.first})
			highest = max(highest, lp.l.highest(res.Position))
			t.decided.repeated = res.Replayed
			events += len(t.decided.events)
			continue
		}
		r.failed = true
		r.unknown = r.unknown || outcomeUnknown(res.Err)
	}
	r.entries = entries
	lp.l.appended.Add(int64(events))
	if observer != nil {
		observer.Stored(len(r.tasks), events, r.ended.Sub(r.began), !r.failed)
	}
	if r.unknown {
		// Events that are not known to be there may be there: the first token stays
		// open until that is known.
		r.token = token
		token = lp.l.o.Keys.Begin()
	}
	if r.keysErr = lp.l.o.Keys.End(token, entries, highest); r.keysErr != nil {
		r.failed = true
	}
}

// answer answers the tasks of a round that succeeded in every part.
func (r *round) answer() {
	for i, t := range r.tasks {
		r.tasks[i] = nil
		t.times.StoreBegan, t.times.StoreEnded = r.began, r.ended
		t.answer(r.results[i].Position)
	}
}

// store stores a round at once, with nothing else in the air. It returns the tasks
// to decide again.
func (lp *loop) store(r *round) []*task {
	if len(r.tasks) > 0 {
		lp.write(r)
	}
	if !r.failed {
		if r.policies {
			lp.adopt() // before the answers: who was told that a policy is published finds it
		}
		r.answer()
	}
	again := lp.settle(r)
	lp.settled()
	return again
}

// adopt shows the policies that are stored to all loops.
func (lp *loop) adopt() {
	ctx, cancel := context.WithTimeout(lp.l.work, appendTimeout)
	defer cancel()
	if st, err := lp.state(ctx, domain.PlatformStream); err == nil {
		lp.l.adopt(st.m)
	}
}

// land waits until the round in the air is stored, or is known not to be.
func (lp *loop) land() (again []*task, failed bool) {
	r := lp.flying
	<-r.stored
	lp.flying = nil
	return lp.settle(r), r.failed
}

// settle deals with all tasks of a round that are not answered yet, and ends it. It
// returns those to decide again: because another writer was first, or because their
// key has a stored answer now.
func (lp *loop) settle(r *round) (again []*task) {
	lp.durable.Store(r.number)
	if r.failed {
		again = lp.settleFailed(r)
	}
	for _, t := range r.idle {
		// Unless the state that it saw did not become durable.
		if el, ok := lp.states[t.stream]; ok && el.Value.(*state) == t.decided.st {
			t.answer(0)
		} else if t.tries++; t.tries < lp.l.conflictLimit() {
			again = append(again, t)
		} else {
			t.finish(Result{Err: fmt.Errorf("%s: %w", t.name(), eventstore.ErrUnavailable)})
		}
	}
	again = append(again, r.again...)
	if r.unknown {
		r = newRound() // the store may still be busy with the memory of this one
	}
	lp.free = append(lp.free, r)
	return again
}

// settleFailed answers the tasks one by one. States that may not be what is stored
// are forgotten.
func (lp *loop) settleFailed(r *round) (again []*task) {
	if r.unknown {
		lp.suspect(r)
	}
	lp.beaten = lp.l.several != nil && !r.unknown && r.keysErr == nil
	for i := range r.tasks {
		lp.beaten = lp.beaten && (r.results[i].Err == nil || lp.l.wasBeaten(r.results[i].Err))
	}
	for i, t := range r.tasks {
		if r.results[i].Err != nil || r.keysErr != nil {
			lp.forget(t.stream)
		}
	}
	if r.policies {
		lp.adopt()
	}
	for i, t := range r.tasks {
		switch err := r.results[i].Err; {
		case err == nil && r.keysErr != nil:
			// The events are durable, but a second use of the key might not be
			// noticed: say so. The key stays safe, since a reopened ledger rebuilds
			// the index from the log.
			t.finish(Result{Err: fmt.Errorf("index key of %s: %w: %w", t.stream, eventstore.ErrUnknownOutcome, r.keysErr)})
		case err == nil:
			t.answer(r.results[i].Position)
		case lp.l.wasBeaten(err) && t.tries < lp.l.conflictLimit():
			t.tries++
			again = append(again, t)
		case lp.l.wasBeaten(err): // with others, or with tasks before it that a full disk did not take
			t.finish(Result{Err: fmt.Errorf("%s: %w: %w", t.name(), ErrBusy, err)})
		default:
			t.finish(Result{Err: fmt.Errorf("%s: %w", t.name(), err)})
		}
	}
	return again
}

// maxSharedTries replaces maxTries on a store that several nodes write to. After an election they
// all append the commands that waited, so one can lose many times before that backlog is gone.
const maxSharedTries = 64

// conflictLimit is how often a command is decided again after another writer was first.
func (l *Ledger) conflictLimit() int {
	if l.several != nil {
		return maxSharedTries
	}
	return maxTries
}

func outcomeUnknown(err error) bool { return errors.Is(err, eventstore.ErrUnknownOutcome) }

// wasBeaten tells whether others were first. They may have been given the same command: its
// events are there then, with other times in them.
func (l *Ledger) wasBeaten(err error) bool {
	return isConflict(err) || l.several != nil && errors.Is(err, eventstore.ErrMismatch)
}

func isConflict(err error) bool {
	var conflict *eventstore.Conflict
	return errors.As(err, &conflict)
}
