package logindex

import (
	"iter"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
)

func fill(t *testing.T, store eventstore.Store, events int) eventstore.Store {
	random := rand.New(rand.NewPCG(uint64(events), 1))
	for range events {
		e := eventstore.Event{ID: uuid.New(), Type: []string{"A", "B", "Common"}[min(random.IntN(40), 2)], Version: 1, RecordedAt: time.Unix(1, 0)}
		w := eventstore.Write{Stream: []string{"m1", "m10"}[random.IntN(2)], Expect: eventstore.Expect{Kind: eventstore.Any}, Events: []eventstore.Event{e}}
		if _, err := store.Append(t.Context(), w); err != nil {
			t.Fatal(err)
		}
	}
	return store
}

func positions(t *testing.T, events iter.Seq2[eventstore.Recorded, error], stream string) (all []eventstore.Position) {
	for e, err := range events {
		if err != nil {
			t.Fatal(err)
		}
		if stream == "" || e.Stream == stream {
			all = append(all, e.Position)
		}
	}
	return all
}

// One stored index meets a longer log, a moved one, another one, and other types.
func TestReadsEqualAScan(t *testing.T) {
	ctx, keeper := t.Context(), &follow.Memory{}
	check := func(name string, store eventstore.Store, reused bool, indexed ...string) {
		x := New(store, keeper, indexed)
		if err := x.load(ctx); err != nil || x.state.Through.Position > 0 != reused {
			t.Errorf("%s: starts at position %d: %v", name, x.state.Through.Position, err)
		}
		all := positions(t, store.ReadAll(ctx, 0, eventstore.Filter{}, 0), "")
		for _, after := range []eventstore.Position{0, all[0], all[333], all[len(all)-2], all[len(all)-1]} {
			for _, stream := range []string{"", "m1", "none"} {
				for _, types := range [][]string{nil, {"A"}, {"B", "A"}} {
					want := positions(t, store.ReadAll(ctx, after, eventstore.Filter{Types: types}, 0), stream)
					if got := positions(t, Read(ctx, x, stream, after, types), ""); !slices.Equal(got, want) {
						t.Errorf("%s: %v of %q after %d: %d events, want %d", name, types, stream, after, len(got), len(want))
					}
				}
			}
		}
	}
	log, moved, other := fill(t, movestest.NewLog(3), minUnsaved+1), movestest.NewLog(2), fill(t, movestest.NewLog(3), minUnsaved+50)
	check("new", log, false, "A")
	check("longer", fill(t, log, 100), true, "A")
	movestest.Copy(t, log, moved)
	check("moved", moved, true, "A")
	check("another log", other, false, "A")
	check("other types", other, false, "A", "B")
}

func TestFrequentTypeIsScannedFor(t *testing.T) {
	log, f := fill(t, movestest.NewLog(1), 20), eventstore.Filter{Types: []string{"Common"}}
	x := New(log, &follow.Memory{}, f.Types)
	x.state = &state{Counts: map[string]int{"Common": maxPerType - 2}}
	got, want := positions(t, x.ReadAll(t.Context(), 0, f, 0), ""), positions(t, log.ReadAll(t.Context(), 0, f, 0), "")
	if !slices.Equal(got, want) || len(x.state.Entries) != 2 {
		t.Errorf("%v, want %v, with %d entries", got, want, len(x.state.Entries))
	}
}
