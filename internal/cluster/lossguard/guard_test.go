package lossguard

import (
	"context"
	"errors"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/jetstream"
	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/dev/test/kurrentreads"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// failover is a remote store whose leader the test chooses.
type failover struct{ eventstore.Store }

func (f *failover) Caps() eventstore.Caps { return eventstore.Caps{Shared: true} }

func TestGuardResumesAfterStaleRead(t *testing.T) {
	for _, writesToStale := range []bool{false, true} {
		add := func(stream string, to ...eventstore.Store) {
			t.Helper()
			e := eventstore.Event{ID: uuid.New(), Type: "Noted", Version: 1, RecordedAt: time.Unix(1, 0).UTC(), Data: []byte("{}"), Meta: []byte("{}")}
			for _, store := range to {
				if _, err := store.Append(t.Context(), eventstore.Write{Stream: stream, Expect: eventstore.At(-1), Events: []eventstore.Event{e}}); err != nil {
					t.Fatal(err)
				}
			}
		}
		current, stale := memoryLog(t), memoryLog(t)
		store := &failover{current}
		g := &Guard{store: store, keeper: &follow.Memory{}, turn: make(chan struct{}, 1)}
		add("first", current, stale)
		add("second", g.Writer())
		g.check(t.Context())

		store.Store = stale
		if writesToStale {
			if err := note(t.Context(), g.Writer(), "third", -1); !errors.Is(err, ErrLogBehind) {
				t.Fatalf("a write to the stale log: %v", err)
			}
		}
		for range 2 {
			if g.check(t.Context()); !errors.Is(g.CheckLog(t.Context()), ErrLogBehind) {
				t.Fatal("the node pays although the log lacks an event")
			}
		}

		store.Store = current
		g.check(t.Context())
		if err := g.CheckLog(t.Context()); (err != nil) != writesToStale {
			t.Errorf("wrote to the stale log: %t; with the current log back: %v", writesToStale, err)
		}
	}
}

// heldReads is a remote store whose reads return what the test sends.
type heldReads struct {
	failover
	responses chan eventstore.Recorded
}

func (h *heldReads) EventAt(context.Context, eventstore.Position) (eventstore.Recorded, error) {
	return <-h.responses, nil
}

func TestPaymentsShareOnlyALaterCheck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := eventstore.Recorded{Stream: "s", Position: 1}
		store := &heldReads{responses: make(chan eventstore.Recorded)}
		g := &Guard{store: store, turn: make(chan struct{}, 1), newest: markOf(&e)}
		passed := make(chan struct{}, 10)
		for range cap(passed) { // all but the first become ready during its check
			go func() {
				if g.CheckLog(t.Context()) == nil {
					passed <- struct{}{}
				}
			}()
			synctest.Wait()
		}
		for _, want := range []int{1, cap(passed)} {
			store.responses <- e
			if synctest.Wait(); len(passed) != want {
				t.Fatalf("%d payments have passed, want %d", len(passed), want)
			}
		}
	})
}

func TestCheckIsRepeatedAfterAnOutageDuringIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := eventstore.Recorded{Stream: "s", Position: 1}
		store := &heldReads{responses: make(chan eventstore.Recorded)}
		g := &Guard{store: store, turn: make(chan struct{}, 1), newest: markOf(&e)}
		result := make(chan error, 1)
		go func() { result <- g.CheckLog(t.Context()) }()
		synctest.Wait()
		g.acks.signs.Add(1)
		store.responses <- e
		synctest.Wait()
		if len(result) > 0 {
			t.Fatal("the check passed with a doubt left")
		}
		store.responses <- e
		noError(t, <-result)
	})
}

type remoteLog struct{ remotelog.Engine }

func (l remoteLog) Remote() remotelog.Engine { return l.Engine }

func (l remoteLog) EventAt(ctx context.Context, at eventstore.Position) (eventstore.Recorded, error) {
	return eventstore.EventAt(ctx, l.Engine, at)
}

// Reading marks together must not let a newer event vouch for an older one that was replaced.
func TestEveryMarkIsChecked(t *testing.T) {
	t.Parallel()
	onNATS, natsErr := jetstream.Open(t.Context(), jetstream.Options{Address: natstest.New(t).URL})
	onKurrent, kurrentErr := kurrent.Open(t.Context(), kurrent.Options{Address: kurrenttest.New(t, 1).URL()})
	if err := errors.Join(natsErr, kurrentErr); err != nil {
		t.Fatal(err)
	}
	for engine, log := range map[string]remoteLog{"JetStream": {onNATS}, "KurrentDB": {onKurrent}} {
		defer log.Close()
		var marks [3]EventMark
		for i, stream := range []string{"a", "b", "c"} {
			e := eventstore.Event{ID: uuid.New(), Type: "Noted", Version: 1, RecordedAt: time.Unix(1, 0).UTC(), Data: []byte("{}")}
			c, err := log.Append(t.Context(), eventstore.Write{Stream: stream, Events: []eventstore.Event{e}})
			if err != nil {
				t.Fatal(err)
			}
			marks[i] = markOf(&eventstore.Recorded{Event: e, Stream: stream, Position: c.Position})
		}
		if events, err := RemoteEngine(log).Span(t.Context(), marks[0].Position, marks[1].Position); err != nil || len(events) != 2 {
			t.Errorf("%s: a span of two events has %d, %v", engine, len(events), err)
		}
		for i := range marks {
			seen := marks
			seen[i].RecordedAt++
			if err := findAll(t.Context(), log, seen[:]); !errors.Is(err, ErrLogBehind) {
				t.Errorf("%s: with event %d replaced: %v", engine, i, err)
			}
		}
		if err := findAll(t.Context(), log, marks[:]); err != nil {
			t.Errorf("%s: %v", engine, err)
		}
	}
}

func TestMain(m *testing.M) {
	natstest.Serve()
	kurrentreads.Install()
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}
