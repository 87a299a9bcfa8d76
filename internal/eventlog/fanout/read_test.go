package fanout

import (
	"iter"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/amends-ledger/amends/eventstore"
)

// Each read yields what the store would, and fetches only what the window lacks.
func TestReadsUseTheWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := setup(t, windowBytes)
		r.write("a", 5) // positions 10 to 50, before the window
		subscribe(t, s, 0, "", nil)
		r.write("a", 5) // 60 to 100
		r.write("b", 5) // 110 to 150
		r.change(func() { r.lagging = true })
		r.write("a", 2) // 160 and 170, acknowledged but not yet in the window

		type read func(eventstore.Store) iter.Seq2[eventstore.Recorded, error]
		all := func(after eventstore.Position, prefix string, limit int) read {
			return func(s eventstore.Store) iter.Seq2[eventstore.Recorded, error] {
				return s.ReadAll(t.Context(), after, eventstore.Filter{StreamPrefix: prefix}, limit)
			}
		}
		stream := func(name string, from int64, backwards bool, limit int) read {
			return func(s eventstore.Store) iter.Seq2[eventstore.Recorded, error] {
				return s.ReadStream(t.Context(), name, from, eventstore.ReadOptions{Backwards: backwards, Limit: limit})
			}
		}
		for name, c := range map[string]struct {
			read    read
			fetched int64
		}{
			"log from the start":           {all(0, "", 0), 17},
			"log from before the window":   {all(40, "", 0), 13},
			"log from the window's start":  {all(50, "", 0), 2},
			"log with a limit inside":      {all(60, "", 3), 0},
			"log with a filter and limit":  {all(60, "a", 5), 1},
			"log from an invalid position": {all(65, "", 0), 0},
			"one event":                    {stream("a", 7, false, 1), 0},
			"page past the window":         {stream("a", 7, false, 4), 1},
			"backwards out of the window":  {stream("a", 7, true, 4), 1},
			"backwards to revision 0":      {stream("b", 3, true, 0), 0},
			"backwards from the end":       {stream("a", -1, true, 3), 3},
			"stream to its end":            {stream("a", 7, false, 0), 5},
			"stream from its start":        {stream("b", 0, false, 1), 1},
		} {
			want, wantErr := positions(c.read(r))
			r.sent.Store(0)
			if got, err := positions(c.read(s)); !slices.Equal(got, want) || err != wantErr {
				t.Errorf("%s: got %v, %v, want %v, %v", name, got, err, want, wantErr)
			}
			wantCount(t, name, &r.sent, c.fetched)
		}
	})
}

func TestReadContinuesAfterEviction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := setup(t, 8*smallWindow)
		subscribe(t, s, 0, "", nil)
		r.write("a", pageEvents+50)
		next := eventstore.Position(20)
		for e, err := range s.ReadAll(t.Context(), 10, eventstore.Filter{}, 0) {
			if err != nil || e.Position != next {
				t.Fatalf("got position %d, %v, want %d", e.Position, err, next)
			}
			if next += 10; e.Position == 20 {
				r.write("a", 1000)
			}
		}
		if want := eventstore.Position(10 * (pageEvents + 1051)); next != want {
			t.Errorf("the read ended before %d, want %d", next, want)
		}
	})
}

func positions(events iter.Seq2[eventstore.Recorded, error]) (all []eventstore.Position, _ error) {
	for e, err := range events {
		if err != nil {
			return all, err
		}
		all = append(all, e.Position)
	}
	return all, nil
}
