package lossguard

import (
	"context"
	"errors"
	"iter"

	"github.com/amends-ledger/amends/eventstore"
)

// Reader is the store for whatever is derived from the log. While the log is behind, it is
// unavailable. No reader then learns that an event is missing, so none answers without that event,
// discards its view, cursor or index for it, or reports corruption.
func (g *Guard) Reader() eventstore.Store {
	if !g.store.Caps().Shared {
		return g.store
	}
	return checkedReads{g.store, g}
}

type checkedReads struct {
	eventstore.Store
	guard *Guard
}

// verdict is the result of a read that the store ended with err, which may be nil. The check
// follows the read, which may itself have waited through the outage that brought an older log.
func (s checkedReads) verdict(ctx context.Context, err error) error {
	unanswered := errors.Is(err, eventstore.ErrUnavailable) || ctx.Err() != nil
	if err != nil && unanswered { // a check would only wait for the store again
		return err
	}
	if failed := s.guard.checkIfInDoubt(ctx); failed != nil {
		return failed
	}
	return err
}

// checked returns a value only if it comes from a log that has everything.
func checked[V any](ctx context.Context, s checkedReads, read func() (V, error)) (none V, _ error) {
	if err := s.guard.Err(); err != nil {
		return none, err
	}
	v, err := read()
	err = s.verdict(ctx, err)
	if err != nil {
		return none, err
	}
	return v, nil
}

// Tail implements eventstore.Store.
func (s checkedReads) Tail(ctx context.Context) (eventstore.Position, error) {
	return checked(ctx, s, func() (eventstore.Position, error) { return s.Store.Tail(ctx) })
}

// Head implements eventstore.Store.
func (s checkedReads) Head(ctx context.Context, stream string) (int64, error) {
	return checked(ctx, s, func() (int64, error) { return s.Store.Head(ctx, stream) })
}

// EventAt implements eventstore.Locator.
func (s checkedReads) EventAt(ctx context.Context, at eventstore.Position) (eventstore.Recorded, error) {
	return checked(ctx, s, func() (eventstore.Recorded, error) { return eventstore.EventAt(ctx, s.Store, at) })
}

// ReadStream implements eventstore.Store.
func (s checkedReads) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return s.events(ctx, s.Store.ReadStream(ctx, stream, from, o))
}

// ReadAll implements eventstore.Store.
func (s checkedReads) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return s.events(ctx, s.Store.ReadAll(ctx, after, f, limit))
}

// events checks the first event too, because a backward read takes it for the end of its stream.
func (s checkedReads) events(ctx context.Context, all iter.Seq2[eventstore.Recorded, error]) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		if err := s.guard.Err(); err != nil {
			yield(eventstore.Recorded{}, err)
			return
		}
		first := true
		for e, err := range all {
			if first || err != nil {
				err = s.verdict(ctx, err)
			}
			first = false
			if err != nil {
				yield(eventstore.Recorded{}, err)
				return
			}
			if !yield(e, nil) {
				return
			}
		}
		if err := s.verdict(ctx, nil); err != nil {
			yield(eventstore.Recorded{}, err)
		}
	}
}

// Subscribe implements eventstore.Store.
func (s checkedReads) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	if err := s.guard.Err(); err != nil {
		return err
	}
	return s.verdict(ctx, s.Store.Subscribe(ctx, after, f, h))
}
