package projections_test

import (
	"context"
	"fmt"
	"log/slog"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// lines collects each message with its reason.
type lines struct {
	slog.Handler
	all *[]string
}

func (lines) Enabled(context.Context, slog.Level) bool { return true }

func (l lines) Handle(_ context.Context, r slog.Record) error {
	line := r.Message
	r.Attrs(func(a slog.Attr) bool {
		if a.Key == "reason" {
			line += fmt.Sprint(": ", a.Value)
		}
		return true
	})
	*l.all = append(*l.all, line)
	return nil
}

func TestRebuildsAreLogged(t *testing.T) {
	db, log, other := openViews(t), projtest.NewLog(), projtest.NewLog()
	credit(t, other, "y", 5)
	for _, step := range []struct {
		name    string
		db      *projections.DB
		log     *projtest.Log
		credits []int64
		version int
		request bool
		reason  string
	}{
		{"a new ledger", db, log, nil, 1, false, ""},
		{"a restart", db, log, []int64{1, 2}, 1, false, ""},
		{"a deleted file", openViews(t), log, nil, 1, false, "the database does not have the view"},
		{"an upgrade", db, log, nil, 2, false, "the view is of another release"},
		{"an interrupted rebuild", db, log, []int64{3, 4, 5}, 2, false, "an earlier run left the view far behind the log"},
		{"a request", db, log, nil, 2, true, "requested by the operator"},
		{"a restored log", db, other, nil, 2, false, "the log does not have the view's last event"},
	} {
		var got, want []string
		if step.credits != nil {
			credit(t, step.log, "x", step.credits...)
		}
		o := projections.RunnerOptions{Batch: 2, Log: slog.New(lines{slog.DiscardHandler, &got})}
		r, stop := projtest.Start(t, step.log, step.db, []*projections.View{toyView("toy", step.version)}, o)
		awaitLive(t, r, "toy")
		err := r.WaitFor(wait(t), statusOf(t, r, "toy").Tail)
		if err == nil && step.request {
			err = r.Rebuild(wait(t), "toy")
		}
		stop()
		if step.reason != "" {
			want = []string{"views: rebuild started: " + step.reason, "views: rebuild finished"}
		}
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got):\n%s", step.name, err, diff)
		}
	}
}
