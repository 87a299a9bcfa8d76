package workers

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/rails"
)

// hangsOnQueries pays at once.
type hangsOnQueries struct{ hanging *atomic.Int64 }

func (hangsOnQueries) Name() string { return "bank" }

func (hangsOnQueries) Pay(context.Context, rails.Payment) (rails.Result, error) {
	return rails.Result{State: rails.Paid}, nil
}

func (h hangsOnQueries) Query(ctx context.Context, _ string) (rails.Result, error) {
	h.hanging.Add(1)
	defer h.hanging.Add(-1)
	<-ctx.Done()
	return rails.Result{}, ctx.Err()
}

func TestHangingQueriesLeaveRoomForPayments(t *testing.T) {
	for atOnce, queries := range map[int]int64{1: 1, 2: 1, DefaultAtOnce: 24} {
		synctest.Test(t, func(t *testing.T) {
			bank := hangsOnQueries{new(atomic.Int64)}
			s := Share(bank, Limits{AtOnce: atOnce})
			for range 2 { // the second round finds every place again
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				for range 2 * atOnce {
					go s.Query(ctx, "P1")
				}
				synctest.Wait()
				if got := bank.hanging.Load(); got != queries {
					t.Errorf("%d of %d calls are queries, want %d", got, atOnce, queries)
				}
				_, err := s.Pay(ctx, rails.Payment{Reference: "P2"})
				if delayed := errors.Is(err, rails.ErrNotBegun); delayed != (atOnce == 1) {
					t.Errorf("payment with %d calls at once: %v", atOnce, err)
				}
				cancel()
				synctest.Wait()
			}
		})
	}
}

func TestQueryWithoutASlotGivesItsShareBack(t *testing.T) {
	g := newGate(Limits{AtOnce: 1})
	g.try(false)
	if g.try(true) {
		t.Error("a query passes a full gate")
	}
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if g.enter(ctx, true) == nil {
			t.Error("a query enters a full gate")
		}
	})
	g.leave(false)
	if !g.try(true) {
		t.Error("no query passes the empty gate")
	}
}
