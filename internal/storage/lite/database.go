package lite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"
)

// Mode is how OpenDB opens a database.
type Mode uint8

const (
	// Create is the single writing connection of a database's owner. A missing file is
	// created with mode 600, which SQLite also gives to the files beside it.
	Create Mode = iota
	// ReadWrite opens a database that must exist, possibly while its owner writes to it.
	ReadWrite
	// ReadOnly is a pool of readers beside the writer.
	ReadOnly
	// immutable takes no locks and ignores a write-ahead log; see OpenChecked.
	immutable
)

// Memory is the path of a database that lives until it is closed. With "/NAME" appended, all
// connections of the process share it.
const Memory = ":memory:"

// BusyTimeout is how long a connection waits for a lock, as while the write-ahead log is truncated.
const BusyTimeout = "busy_timeout(5000)"

// readers limits the concurrent queries of a ReadOnly pool.
const readers = 4

// URI names the database at path for Open. Parameters may be appended.
func URI(path string) string {
	if name, shared := strings.CutPrefix(path, Memory+"/"); shared {
		return "file:/" + name + "?vfs=memdb&"
	}
	return "file:" + (&url.URL{Path: path}).EscapedPath() + "?"
}

// OpenDB opens a database for database/sql, and applies pragmas to every connection.
func OpenDB(path string, mode Mode, pragmas ...string) (*sql.DB, error) {
	q, connections := url.Values{"_txlock": {"immediate"}, "_pragma": {BusyTimeout}}, 0
	switch mode {
	case Create:
		connections = 1
		if !strings.HasPrefix(path, Memory) {
			f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
			if err != nil {
				return nil, err
			}
			if err := f.Close(); err != nil {
				return nil, err
			}
		}
	case ReadWrite:
		q.Set("mode", "rw")
		q.Set("_pragma", "busy_timeout(10000)") // the owner may be in a long transaction
	case ReadOnly:
		connections = readers
		q.Add("_pragma", "query_only(ON)")
	case immutable:
		q = url.Values{"mode": {"ro"}, "immutable": {"1"}}
	}
	q["_pragma"] = append(q["_pragma"], pragmas...)
	db, err := openPool(path, q)
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(connections)
	db.SetMaxIdleConns(readers)
	return db, nil
}

// OpenChecked opens a database that passes SQLite's integrity check, and changes nothing on
// disk. The file must have no write-ahead log beside it, and nobody may write to it.
func OpenChecked(ctx context.Context, path string) (*sql.DB, error) {
	db, err := OpenDB(path, immutable)
	if err != nil {
		return nil, err
	}
	var state string
	if err = db.QueryRowContext(ctx, `PRAGMA integrity_check(1)`).Scan(&state); err == nil && state != "ok" {
		err = fmt.Errorf("the database is damaged: %s", state)
	}
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}

// Exec runs one statement on an existing database.
func Exec(ctx context.Context, path, statement string, args ...any) error {
	db, err := OpenDB(path, ReadWrite)
	if err != nil {
		return err
	}
	_, err = db.ExecContext(ctx, statement, args...)
	return errors.Join(err, db.Close())
}
