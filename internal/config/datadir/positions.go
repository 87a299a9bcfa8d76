package datadir

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
)

// positionsFolder has the positions that events had before the log was moved.
const positionsFolder = "positions"

func (h Home) positions() string { return filepath.Join(string(h), positionsFolder) }

// Moves translates positions from before the log was moved to store.
func (h Home) Moves(store eventstore.Store) *moves.Table { return moves.NewTable(h.positions(), store) }

// RecordMove notes the positions of the events in a log and in its copy, if h has a ledger.
func (h Home) RecordMove(ctx context.Context, from, to eventstore.Store) error {
	if exists, err := h.Exists(); err != nil || !exists {
		return err
	}
	return moves.Record(ctx, h.positions(), from, to)
}

// recordMoveFrom is RecordMove for a node on which the copy was not run: it reads the log that
// the node used before. The ledger works without it, so a failure is only logged.
func (h Home) recordMoveFrom(ctx context.Context, was Engine, to eventstore.Store) {
	recorded, err := h.Moves(to).Recorded(ctx)
	if recorded {
		return
	}
	if was.Address == "" {
		was.Address = string(h)
	}
	var from eventstore.Store
	if err == nil {
		if from, err = OpenAnywhere(ctx, was, true); err == nil {
			err = errors.Join(h.RecordMove(ctx, from, to), from.Close())
		}
	}
	if err != nil && (was.Address != string(h) || !errors.Is(err, fs.ErrNotExist)) { // a new node had no log
		slog.Warn("positions from before the move cannot be recognized until the node that ran amends store copy has started; if it has not, restart this node afterwards",
			"directory", h.positions(), "error", err)
	}
}

// ForgetPositions removes what is derived from the positions of another copy of the log.
// Dispatchers then fold the log from its start, which gives the same open work.
func (h Home) ForgetPositions() error {
	for _, p := range h.Parts() {
		if p.positional {
			if err := os.RemoveAll(h.Path(p.Name)); err != nil {
				return err
			}
		}
	}
	return os.MkdirAll(h.Cursors(), 0o700)
}
