package snapshot

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// step is one Put or Drop, as a model keeps it: what each stream has afterwards.
type step map[string]state

// TestModel compares the store with plain maps: any order of puts, drops, flushes,
// power cuts and restarts. While it runs it has what was put; after a power cut it
// has what was put up to some moment not before the last flush, all of it and
// nothing later.
func TestModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		streams := []string{"a", "b", "c"}
		var records []string
		for _, kind := range []string{"payout", "order"} {
			for i := range 6 {
				records = append(records, name(kind, fmt.Sprint(i)))
			}
		}
		mem := vfs.NewCrashMem()
		o := options(mem, rapid.IntRange(200, 4000).Draw(t, "MemBytes"))
		s, err := Open(o)
		if err != nil {
			t.Fatal(err)
		}
		history := []step{{}} // since the start
		durable, revision := 0, int64(0)
		places := map[uint64]Place{} // of the generations of this life
		t.Repeat(map[string]func(*rapid.T){
			"put": func(t *rapid.T) {
				stream := rapid.SampledFrom(streams).Draw(t, "stream")
				now := maps.Clone(history[len(history)-1])
				st, ok := now[stream]
				if !ok || rapid.IntRange(0, 9).Draw(t, "new generation") == 0 {
					generation, place := s.NewGeneration(stream)
					st, places[generation] = state{snap: Snapshot{Generation: generation}}, place
				}
				st.open, st.rest = maps.Clone(st.open), maps.Clone(st.rest)
				if st.open == nil {
					st.open, st.rest = map[string]string{}, map[string]string{}
				}
				var changes []Record
				for _, n := range rapid.SliceOfNDistinct(rapid.SampledFrom(records), 0, 8, rapid.ID).Draw(t, "records") {
					revision++
					_, was := st.open[n]
					r := record(n, fmt.Sprint("value ", revision), rapid.Bool().Draw(t, "open"), was)
					changes = append(changes, r)
					delete(st.open, n)
					delete(st.rest, n)
					if r.Open {
						st.open[n] = string(r.Data)
					} else {
						st.rest[n] = string(r.Data)
					}
				}
				st.snap = snapshotAt(st.snap.Generation, revision, fmt.Sprint("core ", revision))
				st.snap.Open = len(st.open)
				s.many = rapid.IntRange(1, 12).Draw(t, "many")
				if err := s.Put(stream, st.snap, changes); err != nil {
					t.Fatal(err)
				}
				now[stream] = st
				history = append(history, now)
			},
			"drop": func(t *rapid.T) {
				stream := rapid.SampledFrom(streams).Draw(t, "stream")
				if err := s.Drop(stream); err != nil {
					t.Fatal(err)
				}
				now := maps.Clone(history[len(history)-1])
				delete(now, stream)
				history = append(history, now)
			},
			"flush": func(t *rapid.T) {
				if err := s.Flush(); err != nil {
					t.Fatal(err)
				}
				durable = len(history) - 1
			},
			"restart": func(t *rapid.T) {
				if err := s.Close(); err != nil {
					t.Fatal(err)
				}
				if s, err = Open(o); err != nil {
					t.Fatal(err)
				}
				clear(places)
				durable = len(history) - 1
			},
			"power cut": func(t *rapid.T) {
				seed := rapid.Uint64().Draw(t, "seed")
				mem = mem.CrashClone(rand.New(rand.NewPCG(seed, 0)))
				o.FS = mem
				if s, err = Open(o); err != nil {
					t.Fatal(err)
				}
				clear(places)
				if dropped := s.Dropped(); dropped != nil {
					t.Fatalf("a power cut is no damage: %v", dropped)
				}
				found := slices.IndexFunc(history[durable:], func(at step) bool { return same(t, s, streams, records, at) })
				if found < 0 {
					t.Fatalf("after a power cut there is what never was, or less than was flushed: %s", describe(t, s, streams, records))
				}
				history, durable = []step{history[durable+found]}, 0
			},
			"": func(t *rapid.T) {
				if at := history[len(history)-1]; !same(t, s, streams, records, at) {
					t.Fatalf("the store has\n%swant\n%v", describe(t, s, streams, records), at)
				}
				for stream, st := range history[len(history)-1] { // where a generation began, no record of it is missed
					place, ok := places[st.snap.Generation]
					for n := range st.rest {
						kind, id, _ := strings.Cut(n, "/")
						if data, found, err := s.Get(place, kind, id); ok && (err != nil || !found || string(data) != st.rest[n]) {
							t.Fatalf("%s of %s: %q, %v, %v, want %q", n, stream, data, found, err, st.rest[n])
						}
					}
				}
			},
		})
	})
}

func record(n, data string, open, was bool) Record {
	kind, id := n[:len(n)-2], n[len(n)-1:]
	return Record{Kind: kind, ID: id, Data: []byte(data), Open: open, WasOpen: was}
}

// same tells whether the store has exactly what at says.
func same(t *rapid.T, s *Store, streams, records []string, at step) bool {
	for _, stream := range streams {
		got, ok, err := read(s, stream, records)
		if err != nil {
			t.Fatal(err)
		}
		want, there := at[stream]
		if ok != there || ok && got.String() != want.String() {
			return false
		}
	}
	return true
}

func describe(t *rapid.T, s *Store, streams, records []string) (all string) {
	for _, stream := range streams {
		st, ok, err := read(s, stream, records)
		all += fmt.Sprintln(stream, ok, err, st)
	}
	return all
}
