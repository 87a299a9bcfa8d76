// Package moves keeps positions meaningful when a log moves to another engine, where the same
// events have other positions.
//
// A cursor that the ledger stores is a Bookmark, which names its event. A bare position, such as
// one from a client, is looked up in a Table of the positions that events had before.
package moves

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
)

// Table translates positions of earlier copies of a log, by the files that Record wrote. A nil
// Table knows no earlier copy. Its methods may be called concurrently.
type Table struct {
	dir   string
	store eventstore.Store

	mu      sync.Mutex
	loaded  bool
	current *file  // the longest file whose target is this log; nil if there is none
	former  []file // those whose source has other positions than this log
}

// NewTable returns the table in dir for a log. The files are read on first use.
func NewTable(dir string, store eventstore.Store) *Table { return &Table{dir: dir, store: store} }

// Recorded reports whether a move to this log is on record.
func (t *Table) Recorded(ctx context.Context) (bool, error) {
	current, _, err := t.load(ctx)
	return current != nil, err
}

// Former returns the events that had the position at in an earlier copy of the log and have
// another one now, in the log's order.
func (t *Table) Former(ctx context.Context, at eventstore.Position) (events []eventstore.Recorded, err error) {
	current, former, err := t.load(ctx)
	if err != nil || current == nil {
		return nil, err
	}
	var rows []row
	for _, f := range former {
		r, found, err := translate(f, *current, at)
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // the operator may delete the files at any time
			return nil, fmt.Errorf("translate position %d: %w", at, err)
		}
		if found && r.target != at && !slices.Contains(rows, r) {
			rows = append(rows, r)
		}
	}
	slices.SortFunc(rows, func(a, b row) int { return cmp.Compare(a.target, b.target) })
	for _, r := range rows {
		e, found, err := t.event(ctx, r.target, r.id)
		if err != nil {
			return nil, err
		}
		if !found {
			return nil, fmt.Errorf("translate position %d: %s does not match the log; delete it to stop translating", at, current.path)
		}
		events = append(events, e)
	}
	return events, nil
}

// translate finds the row of current for the event that had the position at in the source of f.
// Every copy has the events in the same order, so it is the row with the same index.
func translate(f, current file, at eventstore.Position) (r row, found bool, err error) {
	index, was, err := f.search(at)
	if err != nil || was.source != at || index >= current.rows {
		return r, false, err
	}
	r, err = current.row(index)
	return r, err == nil && r.id == was.id, err
}

// event returns the event at a position of this log if it has the given ID.
func (t *Table) event(ctx context.Context, at eventstore.Position, id shortID) (e eventstore.Recorded, found bool, err error) {
	e, err = eventstore.EventAt(ctx, t.store, at)
	if errors.Is(err, eventstore.ErrPosition) {
		return e, false, nil
	}
	return e, err == nil && shorten(e.ID) == id, err
}

// load sorts the files by their last event. A copy that the ledger never switched to matches
// this log on its source side only, and so changes nothing.
func (t *Table) load(ctx context.Context) (current *file, former []file, err error) {
	if t == nil {
		return nil, nil, nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.loaded {
		return t.current, t.former, nil
	}
	files, err := list(t.dir)
	if err != nil {
		return nil, nil, fmt.Errorf("read the positions from before the log was moved: %w", err)
	}
	for _, f := range files {
		_, isTarget, err := t.event(ctx, f.last.target, f.last.id)
		if err != nil {
			return nil, nil, err
		}
		_, isSource, err := t.event(ctx, f.last.source, f.last.id)
		if err != nil {
			return nil, nil, err
		}
		if isTarget && (current == nil || f.rows > current.rows) {
			current = &f
		}
		// Positions can differ although those of the last event happen to agree.
		if isTarget || !isSource {
			former = append(former, f)
		}
	}
	t.loaded, t.current, t.former = true, current, former
	return current, former, nil
}
