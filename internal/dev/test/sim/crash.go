package sim

import (
	"errors"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// crash kills the process, with or without the power, and starts the next.
func (w *world) crash(power bool) {
	l := w.life
	w.plan.crashIn = 0
	w.trace.add("process %d dies, power lost: %v", l.n, power)
	w.count(func(s *Stats) {
		if power {
			s.PowerLosses++
		} else {
			s.Kills++
		}
	})
	w.tear(l)
	next := w.image(power)
	w.bury(l)
	w.attachNone(next)
	w.between()
	if w.plan.again > 0 { // what is served now must survive that as well
		w.plan.crashIn, w.plan.power, w.plan.again = w.plan.again, true, 0
	}
	w.start()
	w.check()
}

// tear leaves the half of a write that was under way.
func (w *world) tear(l *life) {
	for _, x := range w.gate.of(l) {
		if x.op != nil && x.op.Kind == vfs.OpWrite && chance(w.rng, 50) {
			w.trace.add("%s: only half of it", x.label)
			w.count(func(s *Stats) { s.HalfWrites++ })
			w.gate.fail(x, errDead)
		}
	}
	synctest.Wait()
}

// collapse is what a supervisor does with a process that wants to end: it waits
// for its end and starts another. What a sync did not bring to the disk may be in
// the page cache, or gone with the power.
func (w *world) collapse() {
	l := w.life
	reason := l.failed()
	w.trace.add("process %d ends itself: %v", l.n, reason)
	if !w.mayFail(reason) {
		w.violate("I12", "process %d ends itself, although its disk is all right: %v", l.n, reason)
		return
	}
	power := chance(w.rng, 50)
	next := w.image(power)
	w.bury(l)
	w.attachNone(next)
	w.between()
	w.start()
	w.check()
}

// mayFail tells whether a process had a reason to fail with err.
func (w *world) mayFail(err error) bool {
	return w.excused || errors.Is(err, eventstore.ErrFull) || errors.Is(err, errDead)
}

// stop ends the process as an operator does.
func (w *world) stop() bool {
	l := w.life
	if l == nil {
		return true
	}
	w.trace.add("process %d is asked to stop", l.n)
	w.count(func(s *Stats) { s.CleanStops++ })
	var err error
	began := time.Now()
	ended := w.await(closeLimit, func() { err = l.close() })
	switch {
	case w.broken():
		return false
	case !ended:
		w.violate("I12", "process %d does not end within %v", l.n, closeLimit)
		return false
	case err != nil && !w.mayFail(err) && !vfs.IsFull(err) && !w.bruised:
		w.violate("I12", "process %d ends with an error after %v: %v", l.n, time.Since(began), err)
	}
	w.bury(l)
	w.attachNone(w.disk)
	return true
}

// closeLimit bounds a clean end. A disk that hangs hangs for a minute and a half.
const closeLimit = 3 * time.Minute

// restart stops the process and starts the next.
func (w *world) restart() {
	if !w.stop() {
		return
	}
	w.between()
	w.start()
	w.check()
}
