package consumer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
)

// ErrDamaged reports stored state that is corrupt.
var ErrDamaged = errors.New("checkpoint is damaged")

// Keeper is follow.Keeper, which this package cannot import.
type Keeper interface {
	Load() ([]byte, error)
	Save(data []byte) error
}

// Cursor stores a consumer's state as JSON, in a format that the consumer defines.
type Cursor struct {
	Store  eventstore.Store
	Keeper Keeper
	Moves  *moves.Table // translates the bare positions of earlier releases; optional
}

// Load decodes the stored state, and reports whether there is an intact one.
func (c Cursor) Load(state any) (found bool, err error) {
	data, err := c.Keeper.Load()
	if err != nil || data == nil {
		return false, err
	}
	if err := json.Unmarshal(data, state); err != nil {
		return false, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return true, nil
}

// Save replaces the stored state.
func (c Cursor) Save(state any) error {
	data, err := json.Marshal(state)
	if err != nil {
		return fmt.Errorf("save checkpoint: %w", err)
	}
	return c.Keeper.Save(data)
}

// Locate finds a stored bookmark in the log, which may have been moved since. If one of restores
// lost the event, it returns the position of the last event that survived. An event that is missing
// for any other reason is eventstore.ErrPosition.
func (c Cursor) Locate(ctx context.Context, stored moves.Bookmark, restores epochs.List) (at moves.Bookmark, lost bool, err error) {
	at, err = stored.Find(ctx, c.Store, c.Moves)
	if loss, found := restores.LastLoss(stored.Position); found && errors.Is(err, eventstore.ErrPosition) {
		return moves.Bookmark{Position: loss.Common}, true, nil
	}
	return at, false, err
}

// Resume loads and locates the state of a consumer that ignores history. If the state is missing
// or corrupt, or a restore lost its event, Resume returns the end of the log and resumed is false:
// the caller must then discard the state.
func (c Cursor) Resume(ctx context.Context, state interface{ Bookmark() moves.Bookmark }) (at moves.Bookmark, resumed bool, err error) {
	found, err := c.Load(state)
	if err != nil && !errors.Is(err, ErrDamaged) {
		return at, false, err
	}
	if found {
		if at, _, err = c.Locate(ctx, state.Bookmark(), nil); !errors.Is(err, eventstore.ErrPosition) {
			return at, err == nil, err
		}
	}
	last, err := eventstore.Last(ctx, c.Store)
	return moves.Mark(&last), false, err
}
