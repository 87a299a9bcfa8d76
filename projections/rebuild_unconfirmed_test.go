package projections_test

import (
	"errors"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// Readers have the new generation then, so the runner must not go on with the old one.
func TestSwapWhoseResponseIsLost(t *testing.T) {
	t.Parallel()
	lost := errors.New("the response is lost")
	var rebuilding, swapping atomic.Bool
	db, err := projections.OpenSQLite(filepath.Join(t.TempDir(), "views.db"), projections.Options{Statement: func(sql string) error {
		if strings.Contains(sql, "SET is_current = 1") && rebuilding.Swap(false) {
			swapping.Store(true)
		}
		if sql == "COMMITTED" && swapping.Swap(false) {
			return lost
		}
		return nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	log, views := projtest.NewLog(), []*projections.View{toyView("toy", 1)}
	r, stop := projtest.Start(t, log, db, views, projections.RunnerOptions{})
	defer stop()
	if err := r.WaitFor(wait(t), credit(t, log, "a", 1, 2)); err != nil {
		t.Fatal(err)
	}
	rebuilding.Store(true)
	if err := r.Rebuild(wait(t), "toy"); !errors.Is(err, lost) {
		t.Fatalf("the rebuild: %v", err)
	}
	tail := credit(t, log, "a", 3)
	if err := r.WaitFor(wait(t), tail); err != nil {
		t.Fatal(err)
	}
	if verdict, err := projections.Verify(t.Context(), log, db, views[0]); err != nil || !verdict.Good() || verdict.Position != tail {
		t.Errorf("readers get %+v (%v), want the rows as of %d", verdict, err, tail)
	}
}
