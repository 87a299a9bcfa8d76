package projections

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
)

// ErrOtherLedger says that a database has the views of another ledger, which would
// be lost if this one built its own there.
var ErrOtherLedger = errors.New("the views in this database belong to another ledger")

// ErrOtherEpoch says that the views are of the same ledger, before or after a restore. The other
// copy of the log may still be in use. It is an ErrOtherLedger.
var ErrOtherEpoch error = otherEpochError{}

type otherEpochError struct{}

func (otherEpochError) Error() string {
	return "the views in this database belong to another epoch of the ledger"
}
func (otherEpochError) Unwrap() error { return ErrOtherLedger }

// epochSeparator joins the origin and the epoch of a restored log in a claim.
const epochSeparator = " epoch "

const createClaim = "CREATE TABLE IF NOT EXISTS projection_ledger (first_event TEXT PRIMARY KEY)"

// claim makes sure that the views are of the log that origin names; see owner. A
// database that only one ledger can reach needs no such proof: views there that fit
// no log are what a lost or restored one left. An empty log has no origin yet.
func (tx *Tx) claim(origin string, d dialect) error {
	if !d.shared {
		return nil
	}
	if _, err := tx.exec(createClaim); err != nil {
		return err
	}
	claimed := ""
	err := tx.engine.query(tx.ctx, func(row []any) error { return assign(&claimed, row[0]) }, "SELECT first_event FROM projection_ledger")
	switch {
	case err != nil:
		return fmt.Errorf("read the ledger ID of the views: %w", err)
	case claimed == origin:
		return nil
	case claimed == "":
		_, err = tx.exec("INSERT INTO projection_ledger (first_event) VALUES (?)", origin)
		return err
	}
	theirs, _, _ := strings.Cut(claimed, epochSeparator)
	if ours, _, _ := strings.Cut(origin, epochSeparator); ours == theirs {
		return ErrOtherEpoch
	}
	return ErrOtherLedger
}

// owner is what a log claims views with: its origin, and its epoch if it was restored.
func owner(ctx context.Context, store eventstore.Store) (string, error) {
	origin, err := Origin(ctx, store)
	if err != nil || origin == "" {
		return "", err
	}
	all, err := epochs.Read(ctx, store)
	if len(all) > 0 {
		origin += epochSeparator + all.Current().ID
	}
	return origin, err
}

// TakeOver gives the views of another epoch of the same ledger to store, and reports whether
// they had another. The next Runner rebuilds those that do not fit its log.
func (db *DB) TakeOver(ctx context.Context, store eventstore.Store) (taken bool, err error) {
	origin, err := owner(ctx, store)
	if err != nil {
		return false, err
	}
	err = db.write(ctx, func(tx *Tx) error {
		err := tx.claim(origin, db.dialect)
		if taken = errors.Is(err, ErrOtherEpoch); taken {
			_, err = tx.exec("UPDATE projection_ledger SET first_event = ?", origin)
		}
		return err
	})
	return taken, err
}

// Origin is a log's first event by id and time, which tells logs apart: ids
// follow from keys, so two ledgers that began with the same plan have the same. It is
// empty if the log is.
func Origin(ctx context.Context, store eventstore.Store) (string, error) {
	for e, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, 1) {
		if err != nil {
			return "", fmt.Errorf("read the log's first event: %w", err)
		}
		return e.ID.String() + " " + e.RecordedAt.UTC().Format(time.RFC3339Nano), nil
	}
	return "", nil
}
