package follow_test

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// everyMinute tries the work of each stream once a minute, for ever.
type everyMinute struct {
	t        *testing.T
	store    eventstore.Store
	follower *follow.Follower
	wall     *clock.Manual
	jump     atomic.Int64 // of the clock during the next try
	tries    atomic.Int64
}

func (*everyMinute) Read(e *eventstore.Recorded) (follow.Change, error) {
	return follow.Change{Op: follow.Open, Key: e.Stream, After: time.Minute}, nil
}

func (h *everyMinute) Handle(ctx context.Context, _ follow.Work) (follow.Answer, error) {
	if ctx.Err() == nil {
		h.tries.Add(1)
	}
	h.wall.Advance(time.Duration(h.jump.Swap(0)))
	return follow.Answer{Outcome: follow.Again, After: time.Minute}, nil
}

func newEveryMinute(t *testing.T) *everyMinute {
	store, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = store.Close() })
	h := &everyMinute{t: t, store: store, wall: clock.NewManual(time.Date(2026, 3, 2, 4, 0, 0, 0, time.UTC))}
	h.follower = follow.New(follow.Options{Name: "test", Store: store, Keeper: &follow.Memory{}, Clock: clock.Movable(h.wall.Now)}, h)
	return h
}

func (h *everyMinute) run() (stop func()) {
	ctx, cancel := context.WithCancel(h.t.Context())
	ended := make(chan error)
	go func() { ended <- h.follower.Run(ctx) }()
	synctest.Wait()
	return func() {
		cancel()
		<-ended
	}
}

func (h *everyMinute) open(stream string, at time.Time) {
	event := eventstore.Event{ID: uuid.New(), Type: "Opened", Version: 1, RecordedAt: at}
	write := eventstore.Write{Stream: stream, Expect: eventstore.Expect{Kind: eventstore.Any}, Events: []eventstore.Event{event}}
	if _, err := h.store.Append(h.t.Context(), write); err != nil {
		h.t.Fatal(err)
	}
}

func (h *everyMinute) wantTries(when string, within time.Duration, want int64) {
	h.t.Helper()
	time.Sleep(within)
	if got := h.tries.Swap(0); got != want {
		h.t.Errorf("%s: %d tries, want %d", when, got, want)
	}
}

func TestJumpEndsWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const moment = 200 * time.Millisecond
		h := newEveryMinute(t)
		defer h.run()()
		h.open("a", h.wall.Now().Add(-time.Minute))
		h.wantTries("a jump before the event is read", moment, 1)
		h.wall.Advance(time.Minute - 1)
		h.wantTries("a short jump", moment, 0)
		h.wall.Advance(1)
		h.wantTries("the rest of the wait", moment, 1)
		h.wall.Advance(time.Hour)
		h.wantTries("a long jump", moment, 1)
		h.jump.Store(int64(time.Minute))
		h.wall.Advance(time.Minute)
		h.wantTries("a second jump during the try", moment, 2)
		h.wantTries("a clock that stands still", time.Minute, 1)

		h.wall.Advance(time.Minute)
		for range 20 {
			h.open("b", h.wall.Now())
			time.Sleep(moment / 20)
		}
		h.wantTries("a jump while events keep coming", 0, 1)
	})
}

func TestWaitsWorkInASecondRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newEveryMinute(t)
		stop := h.run()
		h.open("a", h.wall.Now())
		h.wantTries("the first run", time.Second, 0)
		stop()
		defer h.run()()
		h.wantTries("the start of the second run", time.Second, 1)
		h.open("b", h.wall.Now())
		h.open("c", h.wall.Now())
		synctest.Wait()
		h.wall.Advance(time.Minute)
		h.wantTries("a minute later", time.Second, 3)
	})
}
