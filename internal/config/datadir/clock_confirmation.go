package datadir

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Confirmation is what an operator says of the machine's clock: it is right, though
// it jumped, or is behind the log's last event.
type Confirmation struct {
	ID string    `json:"id"`
	At time.Time `json:"confirmed_at"` // by the clock that was confirmed
	// Position of the log's last event then. A start with the same last event is
	// covered; the next event is recorded by the clock that was confirmed.
	Position eventstore.Position `json:"position,omitempty"`
	// Pending is set until a node has corrected what is dated in the future.
	Pending bool `json:"pending,omitempty"`
	// Accepted is the Skew that was confirmed: it is the other side's.
	Accepted time.Duration `json:"accepted,omitempty"`

	// What nodes have noticed since, so that a restart does not clear it.
	Jump       string        `json:"jump,omitempty"`
	Skew       time.Duration `json:"skew,omitempty"`      // ahead of the bucket, providers or database
	Unverified time.Time     `json:"unverified,omitzero"` // a start after a long pause, which nothing has vouched for
	// Unanswered is a start after any pause, while none of the other clocks has answered. A clock
	// that is hours fast shows nothing else.
	Unanswered time.Time `json:"unanswered,omitzero"`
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

// Err is why the clock needs a new confirmation, or nil.
func (c Confirmation) Err() error {
	switch {
	case c.Jump != "":
		return fmt.Errorf("%w%s", clock.ErrJumped, strings.TrimPrefix(c.Jump, clock.ErrJumped.Error()))
	case c.Skew != 0:
		return fmt.Errorf("%w by %v relative to the bucket, provider or database", clock.ErrJumped, c.Skew)
	}
	return nil
}

// ChangeConfirmation updates ClockFile under its lock.
func (h Home) ChangeConfirmation(ctx context.Context, change func(*Confirmation)) error {
	return safefile.New(vfs.OS, h.ClockFile()).Change(ctx, func([]byte) ([]byte, error) {
		c := h.Confirmation()
		change(&c)
		b, err := json.MarshalIndent(c, "", "  ")
		return append(b, '\n'), err
	})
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
