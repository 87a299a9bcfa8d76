package projections

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync/atomic"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

// sqliteSettings are what the writer of an SQLite file of views sets.
//
// WAL lets queries read while a batch is written. With synchronous=NORMAL a
// commit does not wait for the disk: a loss of power may take the last
// transactions, rows and position together, and they are made again from the
// log, which is what is durable. (OFF could leave a damaged file that nobody
// notices.) The log of changes is folded back every 4,000 pages (16 MB)
// instead of 1,000: a page of an index that every batch touches is copied back
// less often. With 16,000 pages a rebuild takes as long, and the pauses of the
// folding make live rows later.
var sqliteSettings = []string{"journal_mode(WAL)", "synchronous(NORMAL)", "wal_autocheckpoint(4000)"}

// sqlitePatience is how long a connection waits for another that has the file locked.
const sqlitePatience = "busy_timeout(10000)"

// sqliteWriterCache and sqliteReaderCache are page caches in KiB: the writer
// changes pages all over its indexes, each reader follows one.
const (
	sqliteWriterCache = 8 << 10
	sqliteReaderCache = 4 << 10
)

// OpenSQLite opens the views in a file, which is made if need be. One process at
// a time should run a Runner on it; others may query.
func OpenSQLite(path string, o Options) (*DB, error) {
	if err := createSQLite(path); err != nil {
		return nil, fmt.Errorf("open views: %w", err)
	}
	uri := lite.URI(path)
	db, err := openSQLite(uri, sorting(), o)
	if o.Renew && damaged(err) {
		if err = errors.Join(removeSQLite(path), createSQLite(path)); err == nil {
			db, err = openSQLite(uri, sorting(), o)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("open views in %s: %w", path, err)
	}
	readers := db.read.(*sqliteReaders)
	db.replace = func(ctx context.Context) error {
		return readers.alone(ctx, func() error { return errors.Join(removeSQLite(path), createSQLite(path)) })
	}
	readers.damage = db.report
	return db, nil
}

// memories tells databases in memory apart.
var memories atomic.Int64

// OpenMemory opens views that live until Close, and writes nothing. All
// connections share one database in SQLite's own file system in memory.
func OpenMemory(o Options) (*DB, error) {
	db, err := openSQLite(fmt.Sprintf("file:/amends-views-%d?vfs=memdb&", memories.Add(1)), inMemory, o)
	if err != nil {
		return nil, fmt.Errorf("open views in memory: %w", err)
	}
	return db, nil
}

// Where SQLite sorts: what is more than a cache holds goes to temporary files, or stays
// in memory.
const (
	inFiles  = "temp_store(FILE)"
	inMemory = "temp_store(MEMORY)"
)

// sorting is where the rows of a file are sorted. The entries of an index of ten million
// rows take hundreds of megabytes, so that is in files, if there is a folder for them: a
// container may have none, and an index must not fail for that.
func sorting() string {
	f, err := os.CreateTemp("", "amends-*")
	if err != nil {
		return inMemory
	}
	f.Close()
	os.Remove(f.Name())
	return inFiles
}

// openSQLite opens the database that a URI without settings names. sorts is inFiles or
// inMemory.
func openSQLite(uri, sorts string, o Options) (*DB, error) {
	// The writer puts WAL into the file's header, where its readers find it. None of them
	// sets it again: to change a setting of the file SQLite does not wait for the writer.
	first, err := openSQLiteEngine(uri, sorts, o)
	if err != nil {
		return nil, err
	}
	read := func() (*lite.Conn, error) {
		return connect(uri, settingsOf(sqliteReaderCache, sorts, "query_only(1)"))
	}
	readers := newSQLiteReaders(read)
	readers.stay()
	return &DB{
		queried: o.Query, damage: make(chan error, 1),
		dialect: sqliteDialect, read: readers, engine: first,
		open: func(context.Context) (engine, error) {
			e, err := openSQLiteEngine(uri, sorts, o)
			if err != nil {
				return nil, fmt.Errorf("reopen views: %w", err)
			}
			return e, nil
		},
	}, nil
}

// connect opens a connection with settings.
func connect(uri string, settings []string) (*lite.Conn, error) {
	conn, err := lite.Open(uri)
	if err != nil {
		return nil, err
	}
	for _, s := range settings {
		if err := conn.Exec("PRAGMA " + s); err != nil {
			return nil, errors.Join(err, conn.Close())
		}
	}
	return conn, nil
}

// settingsOf are the settings of a connection with a page cache of so many KiB, and more.
func settingsOf(cacheKiB int, sorts string, more ...string) []string {
	return append([]string{sqlitePatience, fmt.Sprintf("cache_size(-%d)", cacheKiB), sorts}, more...)
}
