package fanout

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// Simulated time stands still here, so no delivery waits for a timer.
func TestSubscribersShareOneSubscription(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := setup(t, windowBytes)
		var readers []*reader
		for range 256 {
			readers = append(readers, subscribe(t, s, 0, "", nil))
		}
		idle := subscribe(t, s, 0, "nothing", nil)
		r.write("a", 40)
		for _, each := range readers {
			each.want(t, 40, nil)
		}
		if idle.want(t, 0, nil); idle.at != 400 {
			t.Errorf("the reader without a match is at %d, want 400", idle.at)
		}
		if late := subscribe(t, s, 100, "", nil); len(late.events) != 30 || late.kinds[eventstore.CaughtUpNotice] != 1 {
			t.Errorf("a reader that resumes inside the window got %v", late.kinds)
		}
		wantCount(t, "subscriptions", &r.subscriptions, 1)
		wantCount(t, "events read", &r.sent, 40)
	})
}

func TestSlowSubscriberFallsBackAndRejoins(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := setup(t, smallWindow)
		gate := make(chan struct{})
		slow, fast := subscribe(t, s, 0, "", gate), subscribe(t, s, 0, "", nil)
		r.write("a", 500)
		r.write("b", 500)
		fast.want(t, 1000, nil)
		if w := s.window.Load(); len(w.events)*eventOverhead > smallWindow || len(w.streams) != 1 || len(w.streams["b"]) != len(w.events) {
			t.Errorf("the window holds %d events of %d streams", len(w.events), len(w.streams))
		}
		close(gate)
		slow.want(t, 1000, nil)
		if slow.kinds[eventstore.FellBehindNotice] != 1 || slow.kinds[eventstore.CaughtUpNotice] != 2 {
			t.Errorf("notices by kind: %v", slow.kinds)
		}
		r.sent.Store(0)
		r.write("a", 10)
		slow.want(t, 1010, nil)
		wantCount(t, "events read after rejoining", &r.sent, 10)
		wantCount(t, "subscriptions", &r.subscriptions, 1)
	})
}

func TestCatchingUpIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := setup(t, windowBytes)
		r.write("a", 3*pageEvents)
		for range 2 * concurrentReads { // stalled in their handlers, where they hold no slot
			subscribe(t, s, 0, "", make(chan struct{}))
		}
		r.change(func() { r.stall = make(chan struct{}) })
		var readers []*reader
		for range 20 {
			readers = append(readers, subscribe(t, s, 0, "", nil))
		}
		wantCount(t, "concurrent reads", &r.reading, concurrentReads)
		r.write("a", 5)
		close(r.stall)
		for _, each := range readers {
			each.want(t, 3*pageEvents+5, nil)
		}
	})
}

func TestReaderAheadOfTheSubscription(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := setup(t, windowBytes)
		r.lagging = true
		first := subscribe(t, s, 0, "", nil)
		r.write("a", 5)
		ahead := subscribe(t, s, 0, "", nil)
		ahead.want(t, 5, nil)
		r.change(func() { r.lagging = false })
		r.write("a", 1)
		first.want(t, 6, nil)
		ahead.want(t, 6, nil)
	})
}

func TestSubscribersWaitThroughAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := setup(t, smallWindow)
		r.write("a", 3)
		outage := func(start func() *reader, events int) {
			r.change(func() { r.readErr = eventstore.ErrUnavailable })
			reader := start()
			time.Sleep(time.Hour)
			r.change(func() { r.readErr = nil })
			time.Sleep(time.Second)
			reader.want(t, events, nil)
		}
		outage(func() *reader { return subscribe(t, s, 0, "", nil) }, 3) // before the shared subscription starts
		outage(func() *reader { return subscribe(t, s, 0, "", nil) }, 3) // while catching up
		wantCount(t, "subscriptions", &r.subscriptions, 1)
	})
}

func TestPermanentErrorsEndSubscribers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := setup(t, windowBytes)
		gate := make(chan struct{})
		fast, slow := subscribe(t, s, 0, "", nil), subscribe(t, s, 0, "", gate)
		r.write("a", 3)
		subscribe(t, s, 15, "", nil).want(t, 0, eventstore.ErrPosition)
		r.change(func() { r.liveErr = eventstore.ErrDenied })
		fast.want(t, 3, eventstore.ErrDenied)
		close(gate)
		slow.want(t, 3, eventstore.ErrDenied)

		r.change(func() { r.liveErr = nil })
		next := subscribe(t, s, 0, "", nil)
		r.write("a", 1)
		next.want(t, 4, nil)
		r.change(func() { r.readErr = eventstore.ErrCorrupt })
		subscribe(t, s, 0, "", nil).want(t, 0, eventstore.ErrCorrupt)
		s.Close()
		next.want(t, 4, eventstore.ErrUnavailable)
	})
}
