package projections_test

import (
	"bytes"
	"context"
	"database/sql"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

// spoilTable overwrites the first page of a table, or all of the file's header.
func spoilTable(t *testing.T, path, table string) {
	t.Helper()
	page, size := 1, 100
	if table != "" {
		db, err := sql.Open("sqlite", path)
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		if err := db.QueryRow("SELECT rootpage FROM sqlite_schema WHERE name = ?", table).Scan(&page); err != nil {
			t.Fatal(err)
		}
		if err := db.QueryRow("PRAGMA page_size").Scan(&size); err != nil {
			t.Fatal(err)
		}
	}
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if _, err := f.WriteAt(bytes.Repeat([]byte{0xa5}, size), int64((page-1)*size)); err != nil {
		t.Fatal(err)
	}
}

// Views in a damaged file are made again while others ask for them, whoever meets the
// damage first.
func TestDamagedViewsAreMadeAgain(t *testing.T) {
	for _, c := range []struct{ name, table, meets string }{
		{"the header, at the start", "", "start"},
		{"a page that is written next", "toy_sums_g1", "writer"},
		{"a page that is read next", "toy_sums_g1", "reader"},
	} {
		t.Run(c.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "views.db")
			open := func() *projections.DB {
				db, err := projections.OpenSQLite(path, projections.Options{Renew: true})
				if err != nil {
					t.Fatal(err)
				}
				return db
			}
			log, v := projtest.NewLog(), toyView("toy", 1)
			want := 0
			for n := range 500 {
				credit(t, log, fmt.Sprint("merchant ", n), 1)
				want++
			}
			db := open()
			projtest.Run(t, log, db, []*projections.View{v}, projections.RunnerOptions{})
			if err := db.Close(); err != nil {
				t.Fatal(err)
			}
			spoilTable(t, path, c.table)
			db = open()
			defer db.Close()
			r, err := projections.NewRunner(log, db, []*projections.View{v}, projections.RunnerOptions{})
			if err != nil {
				t.Fatal(err)
			}
			ended := make(chan error, 1)
			ctx, stop := context.WithCancel(t.Context())
			go func() { ended <- r.Run(ctx) }()
			if c.meets == "writer" {
				credit(t, log, "merchant 7", 1)
			}
			poll.For(t, func() error {
				got, err := int64(0), error(nil)
				if c.meets != "writer" {
					err = db.Read(t.Context(), "toy", func(r *projections.Reader) error {
						got, err = r.Count("toy_sums")
						return err
					})
				} else if tail, _ := log.Tail(ctx); r.WaitFor(wait(t), tail) == nil {
					got = int64(want)
				}
				if err != nil || got != int64(want) {
					return fmt.Errorf("%d rows of %d: %v", got, want, err)
				}
				return nil
			})
			stop()
			if err := <-ended; err != nil {
				t.Fatal(err)
			}
			projtest.Same(t, log, db, []*projections.View{v})
		})
	}
}
