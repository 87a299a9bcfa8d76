// Package logindex finds events without scanning the log: those of rare types by an index, and
// those of one stream by a search.
package logindex

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
)

const (
	// maxPerType limits memory to a few megabytes a type. One that has more events is scanned for.
	maxPerType = 100_000
	// minUnsaved events are read again faster than a file is synced.
	minUnsaved = 1024
	// updateEvery is short enough for a remote store's events to be still in memory; see package fanout.
	updateEvery = 5 * time.Second
)

// Index is a store that knows where the events of some types are. It never needs clearing: a
// server is restarted for a new epoch.
type Index struct {
	eventstore.Store
	cursor consumer.Cursor
	types  []string

	turn    chan struct{} // guards the rest
	state   *state        // nil until it is loaded
	unsaved int           // events that were read since the index was stored
}

type state struct {
	Types   []string       `json:"types"`
	Through moves.Bookmark `json:"through"`
	Counts  map[string]int `json:"counts"`
	Entries []entry        `json:"entries"` // in log order
}

type entry struct {
	Type     string `json:"t"`
	Stream   string `json:"s"`
	Revision int64  `json:"r"`
}

// New wraps a store. It reads nothing until the index is used.
func New(store eventstore.Store, keeper consumer.Keeper, types []string) *Index {
	return &Index{Store: store, cursor: consumer.Cursor{Store: store, Keeper: keeper}, types: types, turn: make(chan struct{}, 1)}
}

// EventAt implements eventstore.Locator.
func (x *Index) EventAt(ctx context.Context, at eventstore.Position) (eventstore.Recorded, error) {
	return eventstore.EventAt(ctx, x.Store, at)
}

// ReadAll implements eventstore.Store. The index serves reads of the whole log.
func (x *Index) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	scan := x.Store.ReadAll(ctx, after, f, limit)
	if after != 0 || limit != 0 {
		return scan
	}
	return x.read(ctx, f.Types, func(stream string) bool { return strings.HasPrefix(stream, f.StreamPrefix) }, scan)
}

// read yields the events of some types and streams, or scan if a type is not indexed.
func (x *Index) read(ctx context.Context, types []string, inStream func(string) bool, scan iter.Seq2[eventstore.Recorded, error]) iter.Seq2[eventstore.Recorded, error] {
	if len(types) == 0 || slices.ContainsFunc(types, func(t string) bool { return !slices.Contains(x.types, t) }) {
		return scan
	}
	return func(yield func(eventstore.Recorded, error) bool) {
		entries, complete, err := x.update(ctx, types)
		if err != nil || !complete { // the scan reports an error that concerns its events
			scan(yield)
			return
		}
		for _, at := range entries {
			if !inStream(at.Stream) || !slices.Contains(types, at.Type) {
				continue
			}
			if e, err := eventOf(ctx, x.Store, at.Stream, at.Revision); !yield(e, err) || err != nil {
				return
			}
		}
	}
}

// Run keeps the index near the end of the log, so that no request has much to catch up on.
func (x *Index) Run(ctx context.Context) error {
	for {
		if err := clock.Sleep(ctx, updateEvery); err != nil {
			return err
		}
		_, _, _ = x.update(ctx, nil) // the next update continues after an error
	}
}

// update returns the entries up to the end of the log, read-only, and whether they include all of some types.
func (x *Index) update(ctx context.Context, types []string) (_ []entry, complete bool, _ error) {
	select {
	case x.turn <- struct{}{}:
		defer func() { <-x.turn }()
	case <-ctx.Done():
		return nil, false, ctx.Err()
	}
	if err := x.load(ctx); err != nil {
		return nil, false, err
	}
	s := x.state
	for e, err := range x.Store.ReadAll(ctx, s.Through.Position, eventstore.Filter{}, 0) {
		if err != nil {
			return nil, false, err
		}
		x.unsaved++
		if s.Through = moves.Mark(&e); !slices.Contains(x.types, e.Type) {
			continue
		}
		if s.Counts[e.Type]++; s.Counts[e.Type] <= maxPerType {
			s.Entries = append(s.Entries, entry{e.Type, e.Stream, e.Revision})
		}
	}
	// Saving an entry costs about as much as reading an event again, which is all that a failure costs.
	if x.unsaved >= max(minUnsaved, len(s.Entries)) && x.cursor.Save(s) == nil {
		x.unsaved = 0
	}
	return s.Entries, !slices.ContainsFunc(types, func(t string) bool { return s.Counts[t] > maxPerType }), nil
}

// load starts over unless the stored index is intact, has the same types and belongs to this log.
func (x *Index) load(ctx context.Context) (err error) {
	if x.state != nil {
		return nil
	}
	s, empty := &state{}, &state{Types: x.types, Counts: map[string]int{}}
	if found, _ := x.cursor.Load(s); !found || !slices.Equal(s.Types, x.types) {
		s = empty
	} else if s.Through, err = s.Through.Find(ctx, x.Store, nil); errors.Is(err, eventstore.ErrPosition) {
		s = empty
	} else if err != nil {
		return fmt.Errorf("load the event index: %w", err)
	}
	x.state = s
	return nil
}
