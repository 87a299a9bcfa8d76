package operate

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

func TestCollectorWaitsForViewsThatWillCatchUp(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name string
		view projections.Status
		want bool
	}{
		{"slow to open", projections.Status{State: projections.Stopped}, true},
		{"rebuilding", projections.Status{State: projections.CatchingUp, Generation: 2, Position: 99}, true},
		{"stuck", projections.Status{State: projections.Stopped, Generation: 2, Position: 99}, false},
		{"current", projections.Status{State: projections.Live, Generation: 2, Position: 100}, false},
	} {
		if got := willCatchUp(tc.view, 100); got != tc.want {
			t.Errorf("%s: %t, want %t", tc.name, got, tc.want)
		}
	}
}

// growingLog has as many events as the test says.
type growingLog struct {
	eventstore.Store
	events atomic.Uint64
}

func (l *growingLog) Tail(context.Context) (eventstore.Position, error) {
	return eventstore.Position(l.events.Load()), nil
}

func (l *growingLog) Caps() eventstore.Caps { return eventstore.Caps{} }

func TestOnlyABusyLedgerTradesMemoryForThroughput(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		log := &growingLog{}
		log.events.Store(1_000_000)
		var busy atomic.Bool
		go followLoad(t.Context(), log, func() { busy.Store(true) }, func() { busy.Store(false) })
		time.Sleep(loadPoll / 2)
		for _, step := range []struct {
			name      string
			seconds   int
			perSecond uint64
			want      bool
		}{
			{"a long history", 5, 0, false},
			{"a moderate load", 120, 999, false},
			{"a heavy load", 1, 1_000, true},
			{"a pause", 50, 0, true},
			{"the load resumes", 1, 5_000, true},
			{"another pause", 50, 0, true},
			{"a quiet minute", 10, 4, false},
		} {
			for range step.seconds {
				log.events.Add(step.perSecond)
				time.Sleep(time.Second)
			}
			if busy.Load() != step.want {
				t.Errorf("%s: busy is %t", step.name, busy.Load())
			}
		}
	})
}
