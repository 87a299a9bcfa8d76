package lossguard

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Table has one row: the shared database's Mark.
const Table = `CREATE TABLE IF NOT EXISTS ~history (
	one   boolean PRIMARY KEY DEFAULT true CHECK (one),
	epoch text NOT NULL,
	beat  bigint NOT NULL,
	mark  text NOT NULL
)`

// vaultPart is the part that a database receives last when a ledger moves in.
const vaultPart = "vault"

// ReadDatabaseMark changes nothing, not even by creating the table.
func ReadDatabaseMark(ctx context.Context, db *pgsql.Shared) (m Mark, found bool, err error) {
	var text string
	var beat int64
	var updated bool
	err = db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		if found, err = l.Has(ctx, "history"); err != nil || !found {
			return err
		}
		// A dump is loaded into the table's first slot, and the next beat moves the row out of it.
		found, err = l.One(ctx, []any{&text, &beat, &updated}, `SELECT mark, beat, ctid <> '(0,1)' FROM ~history`)
		return err
	})
	if err == nil && found {
		err = json.Unmarshal([]byte(text), &m)
	}
	if m.Beat, m.beatenHere = beat, updated; err != nil {
		err = fmt.Errorf("read the epoch of the shared database: %w", err)
	}
	return m, found, err
}

// WriteDatabaseMark stores m and returns the new beat, once the database has confirmed the commit.
// It returns 0 and stores nothing if the database is neither in the epoch was nor in that of m, or
// has not reached m.Beat. A newer event of the same epoch that another node has stored since that
// beat is kept. After an error, the beat is 0 and m may be stored.
func WriteDatabaseMark(ctx context.Context, db *pgsql.Shared, was string, m Mark) (beat int64, err error) {
	reached := m.Beat
	m.Beat, m.Committed = 0, false
	text, err := json.Marshal(m)
	if err != nil {
		return 0, err
	}
	err = db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		beat = 0
		_, err := l.One(ctx, []any{&beat}, `INSERT INTO ~history AS h (epoch, beat, mark) VALUES ($1, 1, $2)
			ON CONFLICT (one) DO UPDATE SET epoch = $1, beat = h.beat + 1,
				mark = CASE WHEN h.epoch = $1 AND h.beat > $4 AND (h.mark::jsonb #>> '{event,position}')::numeric > $5::text::numeric THEN h.mark ELSE $2 END
			WHERE h.epoch IN ($1, $3) AND h.beat >= $4 RETURNING beat`,
			m.Epoch, string(text), was, reached, fmt.Sprint(uint64(m.Event.Position)))
		return err
	})
	if err != nil {
		return 0, err
	}
	return beat, nil
}

// DatabaseMark is the mark of a database that a log is about to use. One without a mark that has
// a ledger's data was written by an earlier release, before any restore.
func DatabaseMark(ctx context.Context, db *pgsql.Shared, log Mark) (m Mark, found bool, err error) {
	if m, found, err = ReadDatabaseMark(ctx, db); err != nil || found {
		return m, found, err
	}
	if err = db.Has(ctx, vaultPart); errors.Is(err, pgsql.ErrMissing) {
		return m, false, nil
	}
	return Mark{Ledger: log.Ledger}, err == nil, err
}

// CheckDatabase compares the database's mark with the log and with the data directory's.
func CheckDatabase(ctx context.Context, store eventstore.Store, log, own, db Mark) error {
	err := db.Compare(ctx, store, log, errDatabaseEpoch)
	used := own.Beat > 0 && own.Epoch == log.Epoch // this node has used the database with this log
	if used && (errors.Is(err, errDatabaseEpoch) || err == nil && !db.hasReached(own)) {
		return fmt.Errorf("%w: it is older than when this node last used it", ErrDatabaseBehind)
	}
	return err
}

// hasReached reports whether the database with this mark has every beat that own proves it had.
//
// Releases up to 0.11.0 also stored a beat whose commit had failed. That beat was computed from
// the committed one before it, so such a mark proves only the earlier beat. A dump could be of just
// that beat, though: the row must have been written by a node, not loaded.
func (m Mark) hasReached(own Mark) bool {
	lastBeatFailed := !own.Committed && m.beatenHere && m.Beat == own.Beat-1
	return m.Beat >= own.Beat || lastBeatFailed
}

// checkSharedMark compares the log with what all nodes have seen: others may have written while this
// one was cut off. Without the database the doubt remains, so nothing is written or paid.
func (g *Guard) checkSharedMark(ctx context.Context) error {
	own := cmp.Or(g.polled.Load(), &Mark{})
	db, _, err := ReadDatabaseMark(ctx, g.db)
	if err != nil {
		return fmt.Errorf("check the log after an outage: %w: %w", eventstore.ErrUnavailable, err)
	}
	log, err := Identify(ctx, g.store)
	if err != nil {
		return err
	}
	if err := own.Compare(ctx, g.store, log, ErrDirectoryEpoch); err != nil {
		return err
	}
	return CheckDatabase(ctx, g.store, log, *own, db)
}

// SameEpoch keeps subcommands that do not open the log out of a database that a restored ledger
// has taken over.
func SameEpoch(ctx context.Context, directory follow.Keeper, db *pgsql.Shared) error {
	own, err := LoadMark(directory)
	if err != nil || own.Ledger == "" {
		return err
	}
	m, _, err := ReadDatabaseMark(ctx, db)
	switch {
	case err != nil || m.Ledger != own.Ledger || m.Epoch == own.Epoch:
		return err
	case m.Started.After(own.Started):
		return ErrDirectoryEpoch
	}
	return errDatabaseEpoch
}
