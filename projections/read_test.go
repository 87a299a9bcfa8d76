package projections_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// The first runner of a database creates its tables between two queries of a reader.
func TestReadWhileTheFirstRunnerStarts(t *testing.T) {
	var beforeSchemaQuery func()
	db := projtest.SQLite(t)(t, projections.Options{Query: func(sql string, _ []any) {
		if hook := beforeSchemaQuery; hook != nil && strings.Contains(sql, "sqlite_master") {
			beforeSchemaQuery = nil
			hook()
		}
	}})
	log := projtest.NewLog()
	tail := credit(t, log, "x", 1, 2, 3)
	read := func() error {
		return db.Read(t.Context(), "toy", func(r *projections.Reader) error {
			if r.AsOf != tail {
				t.Errorf("the view is at position %d, want %d", r.AsOf, tail)
			}
			return nil
		})
	}
	if err := read(); !errors.Is(err, projections.ErrNoView) {
		t.Fatalf("before any runner: got %v, want ErrNoView", err)
	}

	beforeSchemaQuery = func() {
		projtest.Run(t, log, db, []*projections.View{toyView("toy", 1)}, projections.RunnerOptions{})
	}
	if err := read(); err != nil {
		t.Error(err)
	}
}
