package projections_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// indexed is a toy view with an index that only queries need.
func indexed() *projections.View {
	v := toyView("toy", 1)
	v.Tables[0].Indexes = [][]string{{"total"}}
	return v
}

// hasIndex tells whether the first generation of the toy view has its index.
func hasIndex(t *testing.T, db *projections.DB) bool {
	t.Helper()
	found := int64(0)
	err := db.Read(t.Context(), "toy", func(r *projections.Reader) error {
		fields := func(n *int64) []any { return []any{n} }
		for n, err := range projections.Select(r, fields, "SELECT count(*) FROM sqlite_master WHERE type = 'index' AND name = 'toy_sums_g1_i1'") {
			if err != nil {
				return err
			}
			found = n
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return found == 1
}

// Whoever sees a view at the end of what the log had sees it with its indexes.
func TestIndexesAreThere(t *testing.T) {
	t.Run("where the log was empty", func(t *testing.T) {
		log, db, v := projtest.NewLog(), openViews(t), indexed()
		r, stop := projtest.Start(t, log, db, []*projections.View{v}, projections.RunnerOptions{})
		defer stop()
		if err := r.WaitFor(wait(t), credit(t, log, "a", 1)); err != nil {
			t.Fatal(err)
		}
		if !hasIndex(t, db) {
			t.Error("there is no index")
		}
	})
	t.Run("where a bad event stops the view", func(t *testing.T) {
		log, db, v := projtest.NewLog(), openViews(t), indexed()
		tail := credit(t, log, "a", 1, unapplicable, 2, 3, 4, 5, 6)
		r, stop := projtest.Start(t, log, db, []*projections.View{v}, projections.RunnerOptions{Batch: 1})
		defer stop()
		if err := r.WaitFor(wait(t), tail); !errors.Is(err, projections.ErrStopped) {
			t.Fatalf("got %v, want a stop", err)
		}
		if !hasIndex(t, db) {
			t.Error("there is no index")
		}
	})
	t.Run("where a run ended amid history", func(t *testing.T) {
		log, open, v := projtest.NewLog(), projtest.SQLite(t), indexed()
		tail := credit(t, log, "a", 1, 2, 3, 4, 5, 6, 7, 8, 9)
		ctx, kill := context.WithCancel(t.Context())
		updates := 0
		db := open(t, projections.Options{Statement: func(sql string) error {
			if strings.HasPrefix(sql, "UPDATE OR FAIL toy_sums") {
				updates++
			}
			if updates == 2 { // the first batch inserts the row
				kill()
				return errors.New("killed")
			}
			return nil
		}})
		r, err := projections.NewRunner(log, db, []*projections.View{v}, projections.RunnerOptions{Batch: 1})
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Run(ctx); err != nil {
			t.Fatal(err)
		}
		if rows := totals(t, db, v); rows["a"] == 0 || rows["a"] == 45 || hasIndex(t, db) {
			t.Fatalf("after the kill: %v, index %t; want a part of the sum and none", rows, hasIndex(t, db))
		}
		db.Close()
		db = open(t, projections.Options{})
		r, stop := projtest.Start(t, log, db, []*projections.View{v}, projections.RunnerOptions{})
		defer stop()
		if err := r.WaitFor(wait(t), tail); err != nil {
			t.Fatal(err)
		}
		if !hasIndex(t, db) {
			t.Error("there is no index")
		}
	})
}
