//go:build long

package cli

import (
	"bytes"
	"context"
	"io"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backfill"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/node"
)

// realLog is the log that a plan of the repository makes, up to the event after so
// many requests; 0 is all of it.
func realLog(t *testing.T, plan string, requests int) *projtest.Log {
	t.Helper()
	path, _ := carriedPlan(t, plan)
	in, err := backfill.Load(backfill.Files{Open: func(name string) (io.ReadCloser, error) { return os.Open(name) }, Plan: path})
	if err != nil {
		t.Fatal(err)
	}
	if requests > 0 { // the rest of the rows would only take time
		in.Rows = in.Rows[:requests]
	}
	m, err := node.OpenMemory(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	}()
	ctx, cancel := m.Bound(t.Context())
	defer cancel()
	if _, err := backfill.Run(ctx, in, m.Parts(nil)); err != nil {
		t.Fatal(err)
	}
	log := projtest.NewLog()
	for e, err := range m.Store.ReadAll(context.Background(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
		w := eventstore.Write{Stream: e.Stream, Expect: eventstore.At(e.Revision - 1), Events: []eventstore.Event{e.Event}}
		if _, err := log.Append(t.Context(), w); err != nil {
			t.Fatal(err)
		}
	}
	return log
}

// viewsEngines are the databases that views may be in.
var viewsEngines = []struct {
	name string
	open func(testing.TB) projtest.Opener
}{{"sqlite", projtest.SQLite}, {"postgres", projtest.Postgres}}

// The views of real data, all of them in both databases: fed in steps, built at once,
// and told by the evaluators, they are the same rows. Torture tries every plan
// whole.
func TestViewsOfRealData(t *testing.T) {
	if testing.Short() {
		t.Skip("long: real data sets")
	}
	t.Parallel()
	plans := map[string]int{"retail-c": 300, "tsa-t1": 200} // how many requests of it; 0: all
	if torture.Whole() {
		plans = map[string]int{"retail-c": 0, "retail-d": 0, "tsa-t1": 0}
	}
	for n, plan := range slices.Sorted(maps.Keys(plans)) {
		log := realLog(t, plan, plans[plan])
		for _, engine := range viewsEngines {
			t.Run(plan+"/"+engine.name, func(t *testing.T) {
				t.Logf("%d events", log.Len())
				projtest.Incremental(t, log, node.Views(), engine.open, uint64(n))
			})
		}
	}
}

// A view runner that dies at each kind of statement, in both databases, with rows
// of real data under way; under torture it dies at every statement.
func TestViewsOfRealDataKilled(t *testing.T) {
	if testing.Short() {
		t.Skip("long: real data, several kills")
	}
	t.Parallel()
	log, times := realLog(t, "retail-d", torture.Of(150, 500)), torture.Of(1, 100)
	if torture.Whole() {
		times = 0 // at every statement
	}
	for _, engine := range viewsEngines {
		t.Run(engine.name, func(t *testing.T) {
			t.Parallel()
			projtest.Kill(t, log, node.Views(), engine.open, 1, times)
		})
	}
}
