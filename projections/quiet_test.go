package projections_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

func TestQuietViewsGatherUnlessAReaderWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log, db, view := projtest.NewLog(), openViews(t), toyView("toy", 1)
		var commits []int
		r, stop := projtest.Start(t, log, db, []*projections.View{view}, projections.RunnerOptions{
			Applied: func(batch []projections.Event, _ time.Time) { commits = append(commits, len(batch)) },
		})
		defer stop()
		synctest.Wait()
		for range 4 { // the steps of a payout
			credit(t, log, "a", 1)
			time.Sleep(10 * time.Millisecond)
		}
		time.Sleep(200 * time.Millisecond)
		synctest.Wait()
		if total := totals(t, db, view)["a"]; total != 4 || !slices.Equal(commits, []int{4}) {
			t.Fatalf("without a reader: total %d in commits of %v events", total, commits)
		}

		began := time.Now()
		if err := r.WaitFor(t.Context(), credit(t, log, "a", 1)); err != nil {
			t.Fatal(err)
		}
		if total := totals(t, db, view)["a"]; total != 5 || time.Since(began) > 0 {
			t.Errorf("a reader saw the total %d after %s", total, time.Since(began))
		}
	})
}
