package call

import (
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/projections"
)

// A command waits for indexes however long they take, but gives up on a database that keeps failing.
func TestWaitForSlowRebuild(t *testing.T) {
	for _, failure := range []error{nil, errors.New("the database fails")} {
		synctest.Test(t, func(t *testing.T) {
			log := projtest.NewLog()
			if _, err := projtest.NewStory(1, log, 2); err != nil {
				t.Fatal(err)
			}
			advanced, delay := false, 2*viewsPatience
			db := projtest.SQLite(t)(t, projections.Options{Statement: func(sql string) error {
				advanced = advanced || strings.Contains(sql, "SET position")
				if !advanced || !strings.HasPrefix(sql, "CREATE INDEX") {
					return nil
				}
				time.Sleep(delay)
				delay = 0
				return failure
			}})
			defer db.Close()
			runner, stop := projtest.Start(t, log, db, node.Views(), projections.RunnerOptions{Batch: 1})
			defer stop()
			c := new(Call)
			c.Err = io.Discard
			began := time.Now()
			err := c.waitForViews(t.Context(), runner, log, func(string) bool { return true })
			if (err == nil) != (failure == nil) || time.Since(began) < 2*viewsPatience {
				t.Errorf("with failure %v: got %v after %v", failure, err, time.Since(began))
			}
		})
	}
}
