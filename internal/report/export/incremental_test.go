package export_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// increment is one kind of export that goes on where the one before ended.
type increment struct {
	write func(w io.Writer, after eventstore.Position) (export.Manifest, error)
	key   []string // what a row is known by; with its position, each version of it

	after   eventstore.Position
	exports int
	seen    map[string]bool
	latest  map[string]map[string]any
}

func (i *increment) keyOf(row map[string]any) string {
	var parts []string
	for _, k := range i.key {
		parts = append(parts, fmt.Sprint(row[k]))
	}
	return strings.Join(parts, " ")
}

// next exports what changed since the last time.
func (i *increment) next(t *testing.T) {
	t.Helper()
	var b bytes.Buffer
	m, err := i.write(&b, i.after)
	if errors.Is(err, projections.ErrNoView) {
		return
	}
	if err != nil {
		t.Fatal(err)
	}
	if m.Position < i.after {
		t.Fatalf("after position %d the export stands at %d", i.after, m.Position)
	}
	for _, row := range lines(t, b.Bytes()) {
		position := eventstore.Position(row["position"].(float64))
		if position <= i.after || position > m.Position {
			t.Fatalf("a row of position %d in an export of %d to %d", position, i.after, m.Position)
		}
		version := fmt.Sprintf("%s at %d", i.keyOf(row), position)
		if i.seen[version] {
			t.Fatalf("%s was exported twice", version)
		}
		i.seen[version], i.latest[i.keyOf(row)] = true, row
	}
	i.after = m.Position
	i.exports++
}

func lines(t *testing.T, b []byte) (rows []map[string]any) {
	t.Helper()
	for line := range bytes.Lines(b) {
		var row map[string]any
		if err := json.Unmarshal(line, &row); err != nil {
			t.Fatal(err)
		}
		rows = append(rows, row)
	}
	return rows
}

// Exports on top of each other while several writers are at work and the views follow:
// no version of a row is written twice, and together they are the whole.
func TestIncrementalProperty(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many rows")
	}
	all := []*projections.View{records.View(), wallet.View(), quota.View()}
	log, story, db := played(t, 50)
	ctx, o := t.Context(), export.Options{Format: export.JSONLFormat()}
	kinds := map[string]*increment{
		"payouts": {key: []string{"payout_no"}, write: func(w io.Writer, after eventstore.Position) (export.Manifest, error) {
			return export.Payouts(ctx, db, w, records.Filter{After: after}, o)
		}},
		"wallet": {key: []string{"merchant", "position"}, write: func(w io.Writer, after eventstore.Position) (export.Manifest, error) {
			return export.Wallet(ctx, db, w, wallet.EntryFilter{After: after}, o)
		}},
		"quota": {key: []string{"merchant", "account", "kind", "period"}, write: func(w io.Writer, after eventstore.Position) (export.Manifest, error) {
			return export.Quota(ctx, db, w, quota.UseFilter{After: after}, o)
		}},
		"events": {key: []string{"event_id"}, write: func(w io.Writer, after eventstore.Position) (export.Manifest, error) {
			return export.Events(ctx, log, w, export.EventFilter{After: after}, o)
		}},
	}
	r, stop := projtest.Start(t, log, db, all, projections.RunnerOptions{Gather: -1, Batch: 7})

	var enough atomic.Bool
	var writers sync.WaitGroup
	const most = 1_500 // commands of each writer, if exports are slow
	for n := range 3 {
		s := story
		if n > 0 {
			var err error
			if s, err = story.Beside(n, 2); err != nil {
				t.Fatal(err)
			}
		}
		writers.Go(func() {
			for played := 0; played < most && !enough.Load(); played += 5 {
				if err := s.Play(5); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	for _, i := range kinds {
		i.seen, i.latest = map[string]bool{}, map[string]map[string]any{}
	}
	for round := 0; round < 10_000 && kinds["payouts"].exports < 12; round++ {
		for _, i := range kinds {
			i.next(t)
		}
	}
	enough.Store(true)
	writers.Wait()
	tail, _ := log.Tail(ctx)
	wait, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if err := r.WaitFor(wait, tail); err != nil {
		t.Fatal(err)
	}
	stop()
	for name, i := range kinds {
		t.Run(name, func(t *testing.T) {
			i.next(t)
			var b bytes.Buffer
			if _, err := i.write(&b, 0); err != nil {
				t.Fatal(err)
			}
			want := map[string]map[string]any{}
			for _, row := range lines(t, b.Bytes()) {
				want[i.keyOf(row)] = row
			}
			if diff := cmp.Diff(want, i.latest); diff != "" {
				t.Errorf("all at once (-), in %d exports (+):\n%s", i.exports, diff)
			}
			if len(want) < 20 || i.exports < 10 {
				t.Errorf("%d exports of %d rows prove little", i.exports, len(want))
			}
			t.Logf("%d rows in %d exports, %d versions of them", len(want), i.exports, len(i.seen))
		})
	}
}
