package audit_test

import (
	"context"
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

// events is a store that can only be read, and be given what no store would take.
type events struct {
	eventstore.Store // nil: the rest is not asked for
	all              []eventstore.Recorded
}

func (s *events) Caps() eventstore.Caps { return eventstore.Caps{} }

func (s *events) Tail(context.Context) (eventstore.Position, error) {
	if len(s.all) == 0 {
		return 0, nil
	}
	return s.all[len(s.all)-1].Position, nil
}

func (s *events) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		n := 0
		for _, e := range s.all {
			if err := ctx.Err(); err != nil {
				yield(eventstore.Recorded{}, err)
				return
			}
			if e.Position <= after || !strings.HasPrefix(e.Stream, f.StreamPrefix) || len(f.Types) > 0 && !slices.Contains(f.Types, e.Type) {
				continue
			}
			if n++; !yield(e, nil) || n == limit {
				return
			}
		}
	}
}

// synthetic is n small events; positions skip numbers, as those of some engines do.
func synthetic(n int) *events {
	s := &events{}
	for i := range n {
		id := uuid.UUID{15: byte(i), 14: byte(i >> 8), 13: byte(i >> 16), 0: 1}
		s.all = append(s.all, eventstore.Recorded{
			Event:  eventstore.Event{ID: id, Type: "T", Version: 1, RecordedAt: time.Unix(int64(i), 0), Data: fmt.Appendf(nil, `{"n":%d}`, i)},
			Stream: "s", Revision: int64(i), Position: eventstore.Position(i+1) * 3,
		})
	}
	return s
}

// story is the log of merchants at work, on every path.
func story(t testing.TB, seed uint64, steps int) *events {
	t.Helper()
	log := projtest.NewLog()
	s, err := projtest.NewStory(seed, log, 3)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Play(steps); err != nil {
		t.Fatal(err)
	}
	return copied(t, log)
}

func copied(t testing.TB, store eventstore.Store) *events {
	t.Helper()
	out := &events{}
	for e, err := range store.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		e.Data, e.Meta = slices.Clone(e.Data), slices.Clone(e.Meta)
		out.all = append(out.all, e)
	}
	return out
}
