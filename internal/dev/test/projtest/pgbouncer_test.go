package projtest_test

import (
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Behind a pool of transactions, where no two need to meet the same process of the
// server, the views are the same, also while others read them.
func TestPgBouncer(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	open := projtest.PgBouncer(t)
	db := open(t, projections.Options{})
	log, _ := story(t, 5, 3, 400)
	var readers sync.WaitGroup
	ended := make(chan struct{})
	for range 4 {
		readers.Go(func() {
			for {
				select {
				case <-ended:
					return
				default:
				}
				err := db.Read(t.Context(), records.View().Name, func(r *projections.Reader) error {
					before, err1 := r.Count("records_payouts")
					after, err2 := r.Count("records_payouts")
					if before != after {
						t.Errorf("one look sees %d and %d payouts", before, after)
					}
					return errors.Join(err1, err2)
				})
				if err != nil && !errors.Is(err, projections.ErrNoView) {
					t.Error(err)
					return
				}
			}
		})
	}
	projtest.Run(t, log, db, views(), projections.RunnerOptions{Batch: 50})
	close(ended)
	readers.Wait()
	projtest.Same(t, log, db, views())
	projtest.Same(t, log, open(t, projections.Options{}), views()) // as another process sees them
}

// What PgBouncer does not pass on is said, and is no reason to try again.
func TestPgBouncerSaysWhyNot(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	dsn := projtest.PgBouncerURL(t) + "&statement_timeout=5s"
	_, err := projections.OpenPostgres(t.Context(), dsn, projections.Options{})
	if !errors.Is(err, projections.ErrUnusable) || !strings.Contains(err.Error(), "unsupported startup parameter: statement_timeout") {
		t.Errorf("got %v", err)
	}
}
