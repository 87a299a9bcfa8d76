package sim

import (
	"context"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// plan is what is about to go wrong.
type plan struct {
	crashIn     int  // let so many more go on, then the process dies; 0: it does not
	power       bool // by a loss of power, not a kill
	again       int  // so many steps after it serves again it dies once more
	failLogSync int  // the n-th sync of the log from now fails
	failOther   int  // the n-th call for the key index or a cursor from now fails
	stall       time.Duration
}

// why pump returned.
type why uint8

const (
	itIsTime  why = iota // the time is up
	itIsDone             // what was waited for has happened
	itCrashes            // the plan wants the process dead now
	itFailed             // the process wants to end: a part of it has failed
	itIsOver             // a violation was found
)

// pump lets those who wait go on, one after the other, each when nothing moves,
// until a moment of the world's time or until done says so. done is asked when
// nothing moves; it may be nil.
func (w *world) pump(until time.Time, done func() bool) why {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		synctest.Wait()
		switch {
		case w.broken():
			return itIsOver
		case done != nil && done():
			return itIsDone
		case w.plan.crashIn == 1 && w.life != nil:
			return itCrashes
		case w.life != nil && w.life.hasOpened() && w.life.failed() != nil:
			return itFailed
		}
		if w.letOn() {
			continue
		}
		wake := until
		if at, ok := w.gate.next(); ok && at.Before(wake) {
			wake = at
		}
		left := time.Until(wake)
		if left <= 0 {
			return itIsTime
		}
		timer.Reset(left)
		select {
		case <-w.gate.arrived:
		case <-timer.C:
		}
	}
}

// letOn lets one go on, if there is one that may.
func (w *world) letOn() bool {
	some := w.gate.take(w.sched)
	if some == nil {
		return false
	}
	if w.stall(some[0]) {
		w.gate.mu.Lock()
		w.gate.waiting = append(w.gate.waiting, some...)
		w.gate.mu.Unlock()
		w.trace.add("stalls: %s", some[0].label)
		return true
	}
	for _, x := range some {
		var err error
		if x.op != nil {
			err = w.disturb(x.op)
		}
		if err != nil {
			w.trace.add("%s: %v", x.label, err)
		} else {
			w.trace.add("%s", x.label)
		}
		x.pass <- err
	}
	if w.plan.crashIn > 1 {
		w.plan.crashIn--
	}
	w.stats.Steps++
	return true
}

// hasOpened tells whether open of l has returned, well or not.
func (l *life) hasOpened() bool {
	select {
	case <-l.opened:
		return true
	default:
		return false
	}
}

// serving tells whether l takes requests.
func (l *life) serving() bool { return l.hasOpened() && l.err == nil && !l.w.gate.isDead(l) }

// advance lets time pass and things happen until a moment, or until done. A
// process that dies meanwhile is followed by the next. It tells whether done was
// reached.
func (w *world) advance(until time.Time, done func() bool) bool {
	for {
		switch w.pump(until, done) {
		case itIsDone:
			return true
		case itIsTime, itIsOver:
			return false
		case itCrashes:
			w.crash(w.plan.power)
		case itFailed:
			w.collapse()
		}
	}
}

// pass is advance for some time.
func (w *world) pass(d time.Duration) { w.advance(time.Now().Add(d), nil) }

// await runs f, which may call the file system, beside the pump. It tells whether
// f has returned within limit.
func (w *world) await(limit time.Duration, f func()) bool {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		f()
	}()
	crash := w.plan.crashIn
	w.plan.crashIn = 0 // nobody dies of looking
	defer func() { w.plan.crashIn = crash }()
	done := func() bool {
		select {
		case <-ended:
			return true
		default:
			return false
		}
	}
	switch w.pump(time.Now().Add(limit), done) {
	case itIsDone:
		return true
	case itIsTime:
		return false
	}
	if w.life != nil { // it has failed, or a violation ends the run: f sees that as well
		w.gate.kill(w.life)
	}
	<-ended
	return true
}

// start begins a process on the disk as it is, and waits until it serves. It
// may die in the middle of recovery, and the next one follows.
func (w *world) start() {
	for !w.broken() {
		w.lives++
		l := &life{w: w, n: w.lives, opened: make(chan struct{})}
		w.attach(l, w.disk)
		w.life, w.excused, w.bruised = l, false, false
		w.trace.add("process %d starts", l.n)
		ctx, cancel := context.WithCancel(context.Background())
		go func() {
			defer close(l.opened)
			l.err = w.disk.MkdirAll(cursorDir)
			if l.err == nil {
				l.err = l.open(ctx, w.env(l), w.set, w.codes)
			}
		}()
		reason := w.pump(time.Now().Add(startLimit), l.hasOpened)
		if reason == itIsDone && l.err == nil {
			w.looked(l)
			l.Start("observer", func(ctx context.Context) error { return w.observer.follow(ctx, l) })
			cancel()
			if w.doubted { // it may refuse the clock until an operator confirms it
				w.later("an operator looks at the clock", between(w.rng, time.Second, 5*time.Minute), w.confirmClock)
			}
			return
		}
		failure := l.err
		switch reason {
		case itIsTime:
			w.violate("I12", "process %d has not opened the log within %v", l.n, startLimit)
		case itCrashes:
			w.count(func(s *Stats) { s.CrashesInRecovery++ })
		}
		if reason == itCrashes {
			w.tear(l)
		}
		next, opened := w.image(w.plan.power), l.hasOpened()
		cancel()
		w.bury(l)
		w.attachNone(next)
		if opened && failure != nil && !w.mayFail(failure) {
			w.count(func(s *Stats) { s.FalseRefusals++ })
			w.violate("I12", "process %d does not start, although nothing is damaged: %v", l.n, failure)
		}
		w.plan.crashIn, w.plan.failLogSync = 0, 0
	}
}

// startLimit is how long a process may take to serve.
const startLimit = 5 * time.Minute

// attachNone makes disk the one that nobody works on.
func (w *world) attachNone(disk *vfs.Mem) {
	disk.Inject(nil)
	disk.SetCapacity(0)
	w.disk, w.life = disk, nil
}

// bury ends what is left of a process that has died or shall die: its goroutines
// meet errDead everywhere, and nothing that they do has an effect.
func (w *world) bury(l *life) {
	w.gate.kill(l)
	w.life = nil
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		<-l.opened
		_ = l.close() // of a dead process, whose errors mean nothing
	}()
	began := time.Now()
	synctest.Wait()
	select {
	case <-ended:
	case <-time.After(burial):
		w.violate("I12", "process %d has goroutines that never end", l.n)
		return
	}
	// How long that took depends on nobody: the next process starts at a moment
	// that follows from the seed alone.
	time.Sleep(time.Until(began.Add(burial)))
}

// burial is how long the goroutines of a dead process may take to end; the
// dispatchers let work under way finish for five seconds.
const burial = 90 * time.Second
