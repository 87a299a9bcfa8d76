package projections_test

import (
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// countedLog counts the events of unfiltered reads. Evaluators read by type.
type countedLog struct {
	eventstore.Store
	read atomic.Int64
}

func (l *countedLog) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for e, err := range l.Store.ReadAll(ctx, after, f, limit) {
			if len(f.Types) == 0 {
				l.read.Add(1)
			}
			if !yield(e, err) {
				return
			}
		}
	}
}

func TestRebuildTogether(t *testing.T) {
	const events = 95
	log, db := &countedLog{Store: projtest.NewLog()}, openViews(t)
	tail := credit(t, log, "m", slices.Repeat([]int64{1}, events)...)
	views := []*projections.View{toyView("a", 1), toyView("b", 1), toyView("c", 1)}
	r, stop := projtest.Start(t, log, db, views, projections.RunnerOptions{Batch: 10})
	defer stop()
	must(0, r.WaitFor(wait(t), tail))
	wantGenerations := func(want ...int64) {
		t.Helper()
		for i, s := range must(r.Status(t.Context())) {
			if s.Generation != want[i] || s.Rebuilt != 0 {
				t.Errorf("got %+v, want generation %d", s, want[i])
			}
		}
	}

	correct := views[1].New
	views[1].New = func() projections.Writer { return doubling{correct()} }
	if err := r.RebuildTogether(wait(t), "a", "b"); err == nil || !strings.Contains(err.Error(), "b_sums") {
		t.Errorf("got %v, want the difference in the second view", err)
	}
	views[1].New = correct
	if err := r.RebuildTogether(wait(t), "a", "b", "a"); !errors.Is(err, projections.ErrRebuilding) {
		t.Errorf("a view that is named twice: %v", err)
	}
	if r.RebuildTogether(wait(t)) == nil || r.RebuildTogether(wait(t), "a", "unknown") == nil {
		t.Error("an invalid list of views is accepted")
	}
	wantGenerations(1, 1, 1)

	log.read.Store(0)
	must(0, r.RebuildTogether(wait(t), "a", "b"))
	if read := log.read.Load(); read != events {
		t.Errorf("%d events were read, want %d", read, events)
	}
	wantGenerations(2, 2, 1) // so the failed attempts left no generation behind
	must(0, r.WaitFor(wait(t), credit(t, log, "m", 5)))
	projtest.Same(t, log, db, views)
}
