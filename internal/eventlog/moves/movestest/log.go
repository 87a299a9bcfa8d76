// Package movestest moves logs between in-memory stores with sparse, strict positions.
package movestest

import (
	"bytes"
	"context"
	"fmt"
	"iter"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
)

// log has its n-th event at position n*step and, like KurrentDB, reads from no other number.
type log struct {
	*projtest.Log
	step, inner eventstore.Position
}

// NewLog returns an empty store whose positions are the multiples of step.
func NewLog(step eventstore.Position) eventstore.Store {
	l := projtest.NewLog()
	return &log{l, step, eventstore.Position(l.Caps().PositionStep)}
}

func (l *log) out(at eventstore.Position) eventstore.Position { return at / l.inner * l.step }

func (l *log) in(at eventstore.Position) (eventstore.Position, error) {
	if at%l.step != 0 {
		return 0, eventstore.ErrPosition
	}
	return at / l.step * l.inner, nil
}

func (l *log) renumber(events iter.Seq2[eventstore.Recorded, error]) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for e, err := range events {
			if e.Position = l.out(e.Position); !yield(e, err) {
				return
			}
		}
	}
}

func (l *log) Caps() eventstore.Caps {
	return eventstore.Caps{Engine: "memory", PositionStep: uint64(l.step)}
}

func (l *log) Append(ctx context.Context, w eventstore.Write) (eventstore.Commit, error) {
	r := l.AppendBatch(ctx, []eventstore.Write{w})[0]
	return r.Commit, r.Err
}

func (l *log) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	results := l.Log.AppendBatch(ctx, ws)
	for i := range results {
		results[i].Position = l.out(results[i].Position)
	}
	return results
}

func (l *log) Tail(ctx context.Context) (eventstore.Position, error) {
	tail, err := l.Log.Tail(ctx)
	return l.out(tail), err
}

func (l *log) EventAt(ctx context.Context, at eventstore.Position) (eventstore.Recorded, error) {
	inner, err := l.in(at)
	if err != nil {
		return eventstore.Recorded{}, err
	}
	e, err := eventstore.EventAt(ctx, l.Log, inner)
	e.Position = l.out(e.Position)
	return e, err
}

func (l *log) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return l.renumber(l.Log.ReadStream(ctx, stream, from, o))
}

func (l *log) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	inner, err := l.in(after)
	if err != nil {
		return func(yield func(eventstore.Recorded, error) bool) { yield(eventstore.Recorded{}, err) }
	}
	return l.renumber(l.Log.ReadAll(ctx, inner, f, limit))
}

func (l *log) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	inner, err := l.in(after)
	if err != nil {
		return err
	}
	return l.Log.Subscribe(ctx, inner, f, func(ctx context.Context, n eventstore.Notice) error {
		n.Position, n.Event.Position = l.out(n.Position), l.out(n.Event.Position)
		return h(ctx, n)
	})
}

// Fill appends n events to the empty stream merchant-m1. Their IDs are fixed, so that a test can spell
// out a cursor: that of revision 1 is 00000000-0000-4000-8000-000000000001.
func Fill(t testing.TB, store eventstore.Store, n int64) {
	t.Helper()
	for revision := range n {
		id := uuid.MustParse(fmt.Sprintf("00000000-0000-4000-8000-%012d", revision))
		e := eventstore.Event{ID: id, Type: "Filler", Version: 1, RecordedAt: time.Unix(1, 0), Data: []byte("{}"), Meta: []byte("{}")}
		if _, err := store.Append(t.Context(), eventstore.Write{Stream: "merchant-m1", Expect: eventstore.At(revision - 1), Events: []eventstore.Event{e}}); err != nil {
			t.Fatal(err)
		}
	}
}

// Copy appends to a store the events of another that it lacks.
func Copy(t testing.TB, from, to eventstore.Store) {
	t.Helper()
	for e, err := range from.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		head, err := to.Head(t.Context(), e.Stream)
		if err == nil && head < e.Revision {
			e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
			_, err = to.Append(t.Context(), eventstore.Write{Stream: e.Stream, Expect: eventstore.At(head), Events: []eventstore.Event{e.Event}})
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// Move is Copy, and records the positions in dir.
func Move(t testing.TB, dir string, from, to eventstore.Store) {
	t.Helper()
	Copy(t, from, to)
	if err := moves.Record(t.Context(), dir, from, to); err != nil {
		t.Fatal(err)
	}
}
