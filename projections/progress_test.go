package projections_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// A writer that hangs in its database reports no error, so only the lack of progress shows it.
func TestFrozenViewIsStopped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var frozen atomic.Bool
		thaw, log := make(chan struct{}), projtest.NewLog()
		db := projtest.SQLite(t)(t, projections.Options{Statement: func(string) error {
			if frozen.Load() {
				<-thaw
			}
			return nil
		}})
		r, stop := projtest.Start(t, log, db, []*projections.View{toyView("toy", 1)}, projections.RunnerOptions{})
		defer stop()
		after := func(d time.Duration, want projections.State) {
			t.Helper()
			time.Sleep(d)
			if s := statusOf(t, r, "toy"); s.State != want || (s.Why != "") != (want == projections.Stopped) {
				t.Errorf("after %s more: %+v, want %s", d, s, want)
			}
		}
		credit(t, log, "m1", 1)
		after(time.Hour, projections.Live)
		frozen.Store(true)
		credit(t, log, "m1", 2)
		after(10*time.Second, projections.Live)
		after(10*time.Second, projections.Stopped)
		close(thaw)
		after(time.Second, projections.Live)
	})
}
