package moves

import (
	"context"
	"fmt"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
)

// Bookmark names an event in a way that holds in every copy of the log. The zero value is the
// start of the log. Earlier releases stored the position alone.
type Bookmark struct {
	Position eventstore.Position `json:"position"`
	Stream   string              `json:"stream,omitempty"`
	Revision int64               `json:"revision,omitempty"`
	ID       uuid.UUID           `json:"id,omitzero"`
}

// Mark returns the bookmark of an event.
func Mark(e *eventstore.Recorded) Bookmark {
	return Bookmark{e.Position, e.Stream, e.Revision, e.ID}
}

// markTimeout limits MarkAt, because cursors are also saved during shutdown.
const markTimeout = 5 * time.Second

// MarkAt returns the bookmark of the event at a position.
func MarkAt(ctx context.Context, store eventstore.Store, at eventstore.Position) (Bookmark, error) {
	if at == 0 {
		return Bookmark{}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, markTimeout)
	defer cancel()
	e, err := eventstore.EventAt(ctx, store, at)
	return Mark(&e), err
}

// Find returns the bookmark as it is in store, or eventstore.ErrPosition if the event is not
// there. A bare position predates every move in t, since it is replaced when it is first found.
func (b Bookmark) Find(ctx context.Context, store eventstore.Store, t *Table) (Bookmark, error) {
	if b.Stream == "" {
		former, err := t.Former(ctx, b.Position)
		if err != nil {
			return Bookmark{}, err
		}
		if len(former) > 0 {
			return Mark(&former[0]), nil
		}
		return MarkAt(ctx, store, b.Position)
	}
	for e, err := range store.ReadStream(ctx, b.Stream, b.Revision, eventstore.ReadOptions{Limit: 1}) {
		if err != nil {
			return Bookmark{}, err
		}
		if e.ID == b.ID {
			return Mark(&e), nil
		}
	}
	return Bookmark{}, fmt.Errorf("event %s is not in the log: %w", b.ID, eventstore.ErrPosition)
}
