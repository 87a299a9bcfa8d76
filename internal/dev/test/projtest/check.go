package projtest

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// patience bounds every wait of these checks: far more than any of them needs.
const patience = 2 * time.Minute

// Opener opens a database; an empty one at its first call in a test, the same
// one at the next. Options are for the connection.
type Opener func(t testing.TB, o projections.Options) *projections.DB

// SQLite opens a file in a folder of the test.
func SQLite(t testing.TB) Opener {
	path := filepath.Join(t.TempDir(), "views.db")
	return func(t testing.TB, o projections.Options) *projections.DB {
		t.Helper()
		db, err := projections.OpenSQLite(path, o)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { db.Close() })
		return db
	}
}

// Run keeps views up to date until they hold all of the store, and stops. Nothing is at
// fault here, so the runner has nothing to try again: what it complains of fails the test.
func Run(t testing.TB, store eventstore.Store, db *projections.DB, views []*projections.View, o projections.RunnerOptions) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	tail, err := store.Tail(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if o.Log == nil {
		o.Log = slog.New(slog.NewTextHandler(complaint(cancel), &slog.HandlerOptions{Level: slog.LevelWarn}))
	}
	r, stop := Start(t, store, db, views, o)
	defer stop()
	if err := r.WaitFor(ctx, tail); err != nil {
		t.Fatal(err)
	}
}

// complaint is called when something is written to it.
type complaint func()

func (c complaint) Write(p []byte) (int, error) {
	c()
	return len(p), nil
}

// Start runs a Runner until stop is called, which waits for its end.
func Start(t testing.TB, store eventstore.Store, db *projections.DB, views []*projections.View, o projections.RunnerOptions) (r *projections.Runner, stop func()) {
	t.Helper()
	r, err := projections.NewRunner(store, db, views, o)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- r.Run(ctx) }()
	return r, func() {
		t.Helper()
		cancel()
		if err := <-done; err != nil && !errors.Is(err, projections.ErrClosed) {
			t.Errorf("runner ended: %v", err)
		}
	}
}

// Same fails the test if the database's rows of the views are not those that the
// evaluators compute from the store.
func Same(t testing.TB, store eventstore.Store, db *projections.DB, views []*projections.View) {
	t.Helper()
	tail, err := store.Tail(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range views {
		got, asOf, err := db.Rows(t.Context(), v)
		if err != nil {
			t.Fatal(err)
		}
		if asOf != tail {
			t.Errorf("view %s is at position %d, the log ends at %d", v.Name, asOf, tail)
		}
		want, err := projections.Evaluate(t.Context(), store, v, tail)
		if err != nil {
			t.Fatal(err)
		}
		differences := projections.Compare(v, got, want)
		for i, d := range differences {
			if i == 10 {
				t.Errorf("… and %d more", len(differences)-i)
				break
			}
			t.Error(d)
		}
	}
}

// Incremental checks that a database that is fed in steps of random length, with
// a new runner each time and batches of random size, ends as one that is built
// in one go, and as the evaluators say.
func Incremental(t *testing.T, log *Log, views []*projections.View, open func(testing.TB) Opener, seed uint64) {
	rnd := rand.New(rand.NewPCG(seed, 2))
	grown := NewLog()
	db := open(t)(t, projections.Options{})
	for from := 0; from < log.Len(); {
		end := min(from+1+rnd.IntN(log.Len()/4), log.Len())
		o := projections.RunnerOptions{Batch: 1 + rnd.IntN(200), Gather: -1}
		r, stop := Start(t, grown, db, views, o)
		if err := log.CopyTo(t.Context(), grown, from, end); err != nil { // while it runs
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		tail, _ := grown.Tail(ctx)
		if err := r.WaitFor(ctx, tail); err != nil {
			t.Fatal(err)
		}
		cancel()
		stop()
		from = end
	}
	Same(t, grown, db, views)

	once := open(t)(t, projections.Options{})
	Run(t, grown, once, views, projections.RunnerOptions{Batch: log.Len() + 1})
	Same(t, grown, once, views)
}
