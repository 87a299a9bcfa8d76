package attachment

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// The content is the last column, so that the others can be read without it.
const sqliteSchema = `CREATE TABLE IF NOT EXISTS attachments (
	merchant TEXT NOT NULL,
	payout   TEXT NOT NULL,
	sha256   TEXT NOT NULL,
	side     TEXT NOT NULL,
	bytes    INTEGER NOT NULL,
	name     BLOB, -- NULL when erased, as is the content
	content  BLOB,
	PRIMARY KEY (merchant, payout, sha256)
) STRICT`

// sqliteFile is opened for each operation: attachments are rare, and most ledgers never create it.
type sqliteFile struct {
	path string
	// mu keeps this process's readers from blocking scrub, and from seeing a file without its table.
	mu sync.RWMutex
}

// Open returns the store in the SQLite database at path, which the first write creates. Files are
// not encrypted there.
func Open(path string) *Store { return &Store{&sqliteFile{path: path}} }

func (f *sqliteFile) open(mode lite.Mode, use func(*sql.DB) error) error {
	// secure_delete overwrites what is erased.
	db, err := lite.OpenDB(f.path, mode, "journal_mode(WAL)", "synchronous(FULL)", "secure_delete(ON)", "temp_store(MEMORY)")
	if err != nil {
		return err
	}
	return errors.Join(use(db), db.Close())
}

func (f *sqliteFile) exists() (bool, error) {
	_, err := os.Stat(f.path)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

func (f *sqliteFile) read(ctx context.Context, use func(context.Context, session) error) error {
	f.mu.RLock()
	defer f.mu.RUnlock()
	if exists, err := f.exists(); !exists {
		return err
	}
	return f.open(lite.ReadWrite, func(db *sql.DB) error {
		if _, err := db.ExecContext(ctx, sqliteSchema); err != nil { // a crash may have left the file empty
			return err
		}
		return use(ctx, sqliteSession{db})
	})
}

func (f *sqliteFile) write(ctx context.Context, _ string, change func(context.Context, session) error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	exists, err := f.exists()
	if err != nil {
		return err
	}
	mode := lite.Create // never for an existing file: it would drop the locks of a backup in this process
	if exists {
		mode = lite.ReadWrite
	}
	return f.open(mode, func(db *sql.DB) error {
		tx, err := db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer tx.Rollback() // nothing to do after the commit
		if _, err := tx.ExecContext(ctx, sqliteSchema); err != nil {
			return err
		}
		if err := change(ctx, sqliteSession{tx}); err != nil {
			return err
		}
		if err := tx.Commit(); err != nil {
			return err
		}
		return vfs.SyncDir(filepath.Dir(f.path))
	})
}

func (f *sqliteFile) scrub(ctx context.Context) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.open(lite.ReadWrite, func(db *sql.DB) error {
		var busy, frames, moved int
		if err := db.QueryRowContext(ctx, `PRAGMA wal_checkpoint(TRUNCATE)`).Scan(&busy, &frames, &moved); err != nil || busy == 0 {
			return err
		}
		return errors.New("a backup is reading the database, so its write-ahead log still has the erased files: try again")
	})
}

func (*sqliteFile) encrypt(_ string, value []byte) []byte           { return value }
func (*sqliteFile) decrypt(_ string, stored []byte) ([]byte, error) { return stored, nil }

type sqliteSession struct {
	on interface {
		ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error)
		QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
	}
}

// Exec implements session.
func (s sqliteSession) Exec(ctx context.Context, query string, args ...any) (int64, error) {
	result, err := s.on.ExecContext(ctx, strings.ReplaceAll(query, "~", ""), args...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// Each implements session.
func (s sqliteSession) Each(ctx context.Context, fields []any, next func() error, query string, args ...any) error {
	rows, err := s.on.QueryContext(ctx, strings.ReplaceAll(query, "~", ""), args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := rows.Scan(fields...); err != nil {
			return err
		}
		if err := next(); err != nil {
			return err
		}
	}
	return rows.Err()
}

// eachRow reads all rows of a SQLite database, one at a time.
func eachRow(ctx context.Context, s session, next func(*row) error) error {
	var r row
	return s.Each(ctx, []any{&r.merchant, &r.payout, &r.sha256, &r.side, &r.name, &r.content}, func() error { return next(&r) },
		`SELECT merchant, payout, sha256, side, name, content FROM ~attachments`)
}

// Inspect checks the database at path and the hash of each file, and calls found for each, erased or
// not. It changes nothing; see lite.OpenChecked.
func Inspect(ctx context.Context, path string, found func(merchant, payout, sha256 string)) error {
	db, err := lite.OpenChecked(ctx, path)
	if err != nil {
		return err
	}
	return errors.Join(eachRow(ctx, sqliteSession{db}, func(r *row) error {
		if (r.name != nil || r.content != nil) && Hash(r.content) != r.sha256 {
			return fmt.Errorf("attachment %s of payout %s: %w", r.sha256, r.payout, ErrCorrupt)
		}
		found(r.merchant, r.payout, r.sha256)
		return nil
	}), db.Close())
}
