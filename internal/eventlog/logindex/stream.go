package logindex

import (
	"bytes"
	"context"
	"fmt"
	"iter"
	"slices"

	"github.com/amends-ledger/amends/eventstore"
)

// Read is ReadAll for exactly one stream, without reading the others; "" is all streams.
func Read(ctx context.Context, store eventstore.Store, stream string, after eventstore.Position, types []string) iter.Seq2[eventstore.Recorded, error] {
	if stream == "" {
		return store.ReadAll(ctx, after, eventstore.Filter{Types: types}, 0)
	}
	scan := func(yield func(eventstore.Recorded, error) bool) {
		from, err := revisionAfter(ctx, store, stream, after)
		if err != nil {
			yield(eventstore.Recorded{}, err)
			return
		}
		for e, err := range store.ReadStream(ctx, stream, from, eventstore.ReadOptions{}) {
			if (err != nil || len(types) == 0 || slices.Contains(types, e.Type)) && !yield(e, err) {
				return
			}
		}
	}
	if x, ok := store.(*Index); ok && after == 0 {
		return x.read(ctx, types, func(name string) bool { return name == stream }, scan)
	}
	return scan
}

// Continue yields the events of some types after *read, and advances it past every event that is
// skipped or handled. A scan that runs out of time between two rare events thus keeps its progress.
func Continue(ctx context.Context, store eventstore.Store, read *eventstore.Position, types []string) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for e, err := range store.ReadAll(ctx, *read, eventstore.Filter{}, 0) {
			if err != nil {
				yield(e, err)
				return
			}
			if slices.Contains(types, e.Type) && !yield(e, nil) {
				return
			}
			*read = e.Position
		}
	}
}

func revisionAfter(ctx context.Context, store eventstore.Store, stream string, after eventstore.Position) (int64, error) {
	if after == 0 {
		return 0, nil
	}
	for _, err := range store.ReadAll(ctx, after, eventstore.Filter{}, 1) { // rejects a position of another log
		if err != nil {
			return 0, err
		}
	}
	return Search(ctx, store, stream, func(e *eventstore.Recorded) (bool, error) { return e.Position > after, nil })
}

// Search returns the first revision from which reached is true to the end of a stream. It steps
// back from the end by doubling distances, so older events add nothing to its cost.
func Search(ctx context.Context, store eventstore.Store, stream string, reached func(*eventstore.Recorded) (bool, error)) (int64, error) {
	head, err := store.Head(ctx, stream)
	if err != nil {
		return 0, err
	}
	low, high := int64(0), head+1
	for low < high {
		probe := max((low+high)/2, high-max(1, head+1-high))
		e, err := eventOf(ctx, store, stream, probe)
		if err != nil {
			return 0, err
		}
		switch ok, err := reached(&e); {
		case err != nil:
			return 0, err
		case ok:
			high = probe
		default:
			low = probe + 1
		}
	}
	return low, nil
}

// eventOf reads an event that is known to exist.
func eventOf(ctx context.Context, store eventstore.Store, stream string, revision int64) (eventstore.Recorded, error) {
	for e, err := range store.ReadStream(ctx, stream, revision, eventstore.ReadOptions{Limit: 1}) {
		e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
		return e, err
	}
	return eventstore.Recorded{}, fmt.Errorf("revision %d of %s is missing: %w", revision, stream, eventstore.ErrCorrupt)
}
