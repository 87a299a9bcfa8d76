package node

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/backup"
	"github.com/amends-ledger/amends/internal/app/offsite"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
)

// sqlitePart says how a part that is a SQLite database is backed up.
type sqlitePart struct {
	tables   rowlog.Options
	rebuild  string // SQL that makes a restored copy rebuild its ignored tables
	personal bool
}

var (
	vaultDatabase = &sqlitePart{
		tables: rowlog.Options{Growing: []string{"persons"}, Ignored: []string{"places"}}, personal: true,
		rebuild: `DELETE FROM places; UPDATE vault SET placed = 0`,
	}
	ordersDatabase   = &sqlitePart{}
	webhooksDatabase = &sqlitePart{}
	bookDatabase     = &sqlitePart{tables: rowlog.Options{Growing: []string{"payments"}}}

	attachmentsDatabase = &sqlitePart{personal: true}
)

// adjustments take the copy of a database back to the pinned position.
var adjustments = map[string]func(w *backupWork, copied string) error{
	Relative.Webhooks(): (*backupWork).rewind,
	Relative.BookFile(): (*backupWork).trim,
}

// sqliteSnapshot copies a database that is in use.
func (w *backupWork) sqliteSnapshot(p Part) ([]backup.Item, error) {
	if w.continuous {
		return nil, nil // it ships changed rows
	}
	if gone, err := Emptied(w.h.Path(p.Name)); err != nil || gone {
		return nil, err
	}
	return []backup.Item{{Name: p.Name, Open: w.database(w.h.Path(p.Name), adjustments[p.Name])}}, nil
}

// databases are the SQLite parts that exist in the data directory and are backed up.
func (h Home) databases() (all []offsite.Database, err error) {
	shares, err := h.Shares()
	if err != nil {
		return nil, err
	}
	for _, p := range h.Parts() {
		if p.sqlite == nil || shares && p.shared {
			continue
		}
		// Not Emptied: closing a file drops all of this process's SQLite locks on it.
		info, err := os.Stat(h.Path(p.Name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		if err == nil && info.Size() > 0 {
			all = append(all, offsite.Database{Name: filepath.ToSlash(p.Name), Path: h.Path(p.Name), Tables: p.sqlite.tables, Personal: p.sqlite.personal})
		}
	}
	return all, nil
}

// copyDatabase copies a database within the data directory, until the item is closed.
func (h Home) copyDatabase(ctx context.Context, d offsite.Database) backup.Item {
	return backup.Item{Name: d.Name, Open: func() (_ io.ReadCloser, err error) {
		copied := &temporaryFile{}
		if copied.dir, err = h.NewCopies(); err != nil {
			return nil, err
		}
		to := filepath.Join(copied.dir, filepath.Base(d.Path))
		if err = copySQLite(ctx, d.Path, to); err == nil {
			copied.File, err = os.Open(to)
		}
		if err != nil {
			return nil, errors.Join(err, copied.Close())
		}
		return copied, nil
	}}
}

// stopTrackingChanges removes what an earlier continuous backup left in the databases: nothing
// would prune their record of changes.
func (h Home) stopTrackingChanges(ctx context.Context) error {
	all, err := h.databases()
	for _, d := range all {
		if err := rowlog.Remove(ctx, d.Path); err != nil {
			// Whatever needs a corrupt database reports it; payouts may not need this one.
			slog.Warn("continuous backup: cannot remove change tracking", "file", d.Name, "error", err)
		}
	}
	return err
}
