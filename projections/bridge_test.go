package projections_test

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

func TestBridge(t *testing.T) {
	t.Parallel()
	log, db, file := projtest.NewLog(), openViews(t), filepath.Join(t.TempDir(), "copy.db")
	credit(t, log, "m", 1)
	projtest.Run(t, log, db, []*projections.View{toyView("toy", 1)}, projections.RunnerOptions{})

	view := toyView("toy", 2)
	r, err := projections.NewRunner(log, db, []*projections.View{view}, projections.RunnerOptions{})
	if err != nil {
		t.Fatal(err)
	}
	bridge, err := r.Bridge(file)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	bridged, ran := make(chan error, 1), make(chan error, 1)
	defer stop()
	go func() { bridged <- bridge(ctx) }()
	total := int64(1)
	writeAndRead := func() {
		t.Helper()
		total += 10
		if err := r.WaitFor(wait(t), credit(t, log, "m", 10)); err != nil {
			t.Fatal(err)
		}
		if got := totals(t, db, view)["m"]; got != total {
			t.Fatalf("read a total of %d, want %d", got, total)
		}
	}

	writeAndRead()
	if s := statusOf(t, r, "toy"); s.Position != s.Tail || s.Why == "" {
		t.Errorf("status while the copy serves: %+v", s)
	}
	stored, err := projections.Inspect(t.Context(), db, r.Views(), 0)
	if err != nil || stored[0].State != projections.Outdated {
		t.Errorf("the older release's view is %+v, %v; want it left as it was", stored, err)
	}

	go func() { ran <- r.Run(ctx) }()
	poll.Until(t, "the bridge to end", func() bool {
		writeAndRead()
		return len(bridged) > 0
	})
	writeAndRead()
	if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the copy is still there: %v", err)
	}
	stop()
	if err := errors.Join(<-bridged, <-ran); err != nil {
		t.Error(err)
	}
}
