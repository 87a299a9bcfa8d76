package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/pgsql"
)

// historyTable has one row: the shared database's historyMark.
const historyTable = `CREATE TABLE IF NOT EXISTS ~history (
	one   boolean PRIMARY KEY DEFAULT true CHECK (one),
	epoch text NOT NULL,
	beat  bigint NOT NULL,
	mark  text NOT NULL
)`

// vaultPart is the part that a database receives last when a ledger moves in.
const vaultPart = "vault"

// readDatabaseMark changes nothing, not even by creating the table.
func readDatabaseMark(ctx context.Context, db *pgsql.Shared) (m historyMark, found bool, err error) {
	var text string
	var beat int64
	err = db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		if found, err = l.Has(ctx, "history"); err != nil || !found {
			return err
		}
		found, err = l.One(ctx, []any{&text, &beat}, `SELECT mark, beat FROM ~history`)
		return err
	})
	if err == nil && found {
		err = json.Unmarshal([]byte(text), &m)
	}
	if m.Beat = beat; err != nil {
		err = fmt.Errorf("read the epoch of the shared database: %w", err)
	}
	return m, found, err
}

// writeDatabaseMark stores m and returns the new beat. It returns 0 and stores nothing if the
// database is not in the epoch was, or has not reached m.Beat.
func writeDatabaseMark(ctx context.Context, db *pgsql.Shared, was string, m historyMark) (beat int64, err error) {
	reached := m.Beat
	m.Beat = 0
	text, err := json.Marshal(m)
	if err != nil {
		return 0, err
	}
	err = db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		beat = 0
		_, err := l.One(ctx, []any{&beat}, `INSERT INTO ~history AS h (epoch, beat, mark) VALUES ($1, 1, $2)
			ON CONFLICT (one) DO UPDATE SET epoch = $1, beat = h.beat + 1, mark = $2 WHERE h.epoch = $3 AND h.beat >= $4 RETURNING beat`,
			m.Epoch, string(text), was, reached)
		return err
	})
	return beat, err
}

// databaseMark is the mark of a database that a log is about to use. One without a mark that has
// a ledger's data was written by an earlier release, before any restore.
func databaseMark(ctx context.Context, db *pgsql.Shared, log historyMark) (m historyMark, found bool, err error) {
	if m, found, err = readDatabaseMark(ctx, db); err != nil || found {
		return m, found, err
	}
	if err = db.Has(ctx, vaultPart); errors.Is(err, pgsql.ErrMissing) {
		return m, false, nil
	}
	return historyMark{Ledger: log.Ledger}, err == nil, err
}

// admit refuses a database that does not fit the log or the data directory, before anything is
// written to it. The vault's key refuses that of another ledger.
func (h Home) admit(ctx context.Context, db *pgsql.Shared, store eventstore.Store) error {
	log, err := identify(ctx, store)
	if err != nil {
		return err
	}
	m, found, err := databaseMark(ctx, db, log)
	if err != nil {
		return err
	}
	if !found {
		// The mark precedes the migration, so that an interrupted one is not taken for an earlier release's.
		if from, err := unlessEmptied(h.Vault()); err != nil || from == "" || log.Epoch == "" {
			return err
		}
		if err = db.Make(ctx, historyTable); err == nil {
			_, err = writeDatabaseMark(ctx, db, log.Epoch, log)
		}
		return err
	}
	own, err := loadMark(h.history())
	if err != nil {
		return err
	}
	if err := checkDatabase(ctx, store, log, own, m); !errors.Is(err, errOtherLedger) {
		return err
	}
	return nil
}

// checkDatabase compares the database's mark with the log and with the data directory's.
func checkDatabase(ctx context.Context, store eventstore.Store, log, own, db historyMark) error {
	err := db.compare(ctx, store, log, errDatabaseEpoch)
	used := own.Beat > 0 && own.Epoch == log.Epoch // this node has used the database with this log
	if used && (errors.Is(err, errDatabaseEpoch) || err == nil && db.Beat < own.Beat) {
		return fmt.Errorf("%w: it is older than when this node last used it", errDatabaseBehind)
	}
	return err
}

// sameEpoch keeps subcommands that do not open the log out of a database that a restored ledger
// has taken over.
func sameEpoch(ctx context.Context, directory follow.Keeper, db *pgsql.Shared) error {
	own, err := loadMark(directory)
	if err != nil || own.Ledger == "" {
		return err
	}
	m, _, err := readDatabaseMark(ctx, db)
	switch {
	case err != nil || m.Ledger != own.Ledger || m.Epoch == own.Epoch:
		return err
	case m.Started.After(own.Started):
		return errDirectoryEpoch
	}
	return errDatabaseEpoch
}
