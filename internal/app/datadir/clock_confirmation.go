package datadir

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// Confirmation is what an operator says of the machine's clock: it is right, though
// it jumped, or is behind the log's last event.
type Confirmation struct {
	ID string    `json:"id"`
	At time.Time `json:"confirmed_at"` // by the clock that was confirmed
	// Position of the log's last event then. A start with the same last event is
	// covered; the next event is recorded by the clock that was confirmed.
	Position eventstore.Position `json:"position,omitempty"`
}

// ClockFile holds the last confirmation. It outlives the process: verbs are
// processes of their own, and one that runs for long reads it when it refuses.
func (h Home) ClockFile() string { return filepath.Join(string(h), "clock.json") }

// Confirmation is the last one, or none: a file that can't be read confirms nothing.
func (h Home) Confirmation() (c Confirmation) {
	b, err := os.ReadFile(h.ClockFile())
	if err != nil || json.Unmarshal(b, &c) != nil {
		return Confirmation{}
	}
	return c
}

// LastRecorded is when the log's last event was stored, and its position; 0 if
// there is none.
func LastRecorded(ctx context.Context, store eventstore.Store) (last time.Time, tail eventstore.Position, err error) {
	e, err := eventstore.Last(ctx, store)
	return e.RecordedAt, e.Position, err
}

// LastOfLog is lastRecorded of a log that is opened for that alone.
func LastOfLog(ctx context.Context, h Home) (last time.Time, tail eventstore.Position, err error) {
	store, err := h.OpenLog(ctx)
	if errors.Is(err, fs.ErrNotExist) {
		return last, 0, nil
	}
	if err != nil {
		return last, 0, err
	}
	last, tail, err = LastRecorded(ctx, store)
	return last, tail, errors.Join(err, store.Close())
}
