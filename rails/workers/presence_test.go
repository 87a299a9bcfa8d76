package workers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/rails"
)

type direct struct {
	Bench
	*Shared
}

func (d direct) Broadcast(_ string, said []byte) error {
	d.hear(said)
	return nil
}

func TestWorkersAreThoseWithAHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := Share(breaks{}, Limits{})
		want := func(names ...string) {
			t.Helper()
			synctest.Wait()
			if got := s.Workers(); !slices.Equal(got, names) {
				t.Errorf("got %q, want %q", got, names)
			}
		}
		stop := (&worker{name: "idle", rail: s, bench: direct{Shared: s}}).startHeartbeat()
		s.hear([]byte(`{"worker":"crashes\n"}`))
		s.hear([]byte(`{}`))
		want("crashes_", "idle")
		time.Sleep(2 * goneAfter)
		want("idle")
		stop()
		want()

		for i := range 2 * maxWorkers {
			s.hear(fmt.Appendf(nil, `{"worker":"w%d"}`, i))
		}
		if n := len(s.Workers()); n != maxWorkers {
			t.Errorf("%d workers are remembered", n)
		}
		time.Sleep(2 * goneAfter)
		s.hear([]byte(`{"worker":"new"}`))
		want("new")
	})
}

// silentWorker takes every call, and answers none.
type silentWorker struct {
	Queue
	service *Shared
}

func (w silentWorker) Offer(_, id string) {
	w.service.hear(fmt.Appendf(nil, `{"id":%q,"worker":"silent"}`, id))
}

func TestUnansweredCallNamesItsWorker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := Share(breaks{}, Limits{AtOnce: 1})
		s.queue = silentWorker{service: s}
		s.gate.try(false)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := s.Query(ctx, "P1"); !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "silent") {
			t.Error(err)
		}
	})
}

func TestWaitingForNamesTheBindingLimit(t *testing.T) {
	for limits, want := range map[Limits]Limits{
		{AtOnce: 3}:                {},
		{AtOnce: 2, PerSecond: 50}: {AtOnce: 2},
		{AtOnce: 2, PerSecond: 1}:  {PerSecond: 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := Share(breaks{}, limits)
			for range 3 {
				go s.call(t.Context(), question{}, func() (rails.Result, error) {
					time.Sleep(time.Millisecond)
					return rails.Result{}, nil
				})
			}
			synctest.Wait()
			during := s.WaitingFor()
			time.Sleep(time.Minute)
			if after := s.WaitingFor(); during != want || after != (Limits{}) {
				t.Errorf("with %+v: %+v, and later %+v", limits, during, after)
			}
		})
	}
}
