package datadir

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
)

// CopySQLite writes a copy of a database as it is now to a new file, also while
// others write to it.
func CopySQLite(ctx context.Context, from, to string) error {
	// Without secure_delete, rows that move to another page of the copy also stay in the unused
	// space of the first, where no erasure reaches them.
	if err := lite.Exec(ctx, from, `PRAGMA secure_delete = ON; VACUUM INTO ?`, to); err != nil {
		return fmt.Errorf("copy %s: %w", from, err)
	}
	return os.Chmod(to, 0o600)
}

// SettledSQLite is a path at which a database can be read as one file, although
// nothing is changed where it is: the file itself, or a copy in dir if what was
// last written to it lies in a log beside it.
func SettledSQLite(ctx context.Context, path, dir string) (string, error) {
	info, err := os.Stat(path + "-wal")
	if errors.Is(err, fs.ErrNotExist) || err == nil && info.Size() == 0 {
		return path, nil
	}
	if err != nil {
		return "", err
	}
	return CopiedSQLite(ctx, path, dir)
}

// CopiedSQLite copies a database that nobody has open, with the log beside it, into
// dir, which is nobody else's, and moves the one into the other there.
func CopiedSQLite(ctx context.Context, path, dir string) (string, error) {
	dir, err := os.MkdirTemp(dir, "db-")
	if err != nil {
		return "", err
	}
	to := filepath.Join(dir, filepath.Base(path))
	for _, suffix := range []string{"", "-wal"} {
		if err := CopyPlain(path+suffix, to+suffix); err != nil && !(suffix != "" && errors.Is(err, fs.ErrNotExist)) {
			return "", err
		}
	}
	if err := lite.Exec(ctx, to, `PRAGMA wal_checkpoint(TRUNCATE)`); err != nil {
		return "", fmt.Errorf("read %s: %w", path, err)
	}
	return to, nil
}

// CopyPlain copies a file that nobody writes to.
func CopyPlain(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Close())
}

// sqlitePart says how a part that is a SQLite database is backed up.
type sqlitePart struct {
	Tables   rowlog.Options
	Rebuild  string // SQL that makes a restored copy rebuild its ignored tables
	Personal bool
}

var (
	vaultDatabase = &sqlitePart{
		Tables: rowlog.Options{Growing: []string{"persons"}, Ignored: []string{"places"}}, Personal: true,
		Rebuild: `DELETE FROM places; UPDATE vault SET placed = 0`,
	}
	ordersDatabase   = &sqlitePart{}
	webhooksDatabase = &sqlitePart{}
	bookDatabase     = &sqlitePart{Tables: rowlog.Options{Growing: []string{"payments"}}}

	attachmentsDatabase = &sqlitePart{Personal: true}
)
