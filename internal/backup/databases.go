package backup

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
)

// adjustments take the copy of a database back to the pinned position.
var adjustments = map[string]func(w *collector, copied string) error{
	datadir.Relative.Webhooks(): (*collector).rewind,
	datadir.Relative.BookFile(): (*collector).trim,
}

// sqliteSnapshot copies a database that is in use.
func (w *collector) sqliteSnapshot(p datadir.Part) ([]fileset.Item, error) {
	if w.continuous {
		return nil, nil // it ships changed rows
	}
	if gone, err := datadir.Emptied(w.h.Path(p.Name)); err != nil || gone {
		return nil, err
	}
	return []fileset.Item{{Name: p.Name, Open: w.database(w.h.Path(p.Name), adjustments[p.Name])}}, nil
}

// databasesOf are the SQLite parts that exist in the data directory and are backed up.
func databasesOf(h datadir.Home) (all []continuous.Database, err error) {
	shares, err := h.Shares()
	if err != nil {
		return nil, err
	}
	for _, p := range h.Parts() {
		if p.SQLite == nil || shares && p.Shared {
			continue
		}
		// Not Emptied: closing a file drops all of this process's SQLite locks on it.
		info, err := os.Stat(h.Path(p.Name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		if err == nil && info.Size() > 0 {
			all = append(all, continuous.Database{Name: filepath.ToSlash(p.Name), Path: h.Path(p.Name), Tables: p.SQLite.Tables, Personal: p.SQLite.Personal})
		}
	}
	return all, nil
}

// copyDatabase copies a database within the data directory, until the item is closed.
func copyDatabase(ctx context.Context, h datadir.Home, d continuous.Database) fileset.Item {
	return fileset.Item{Name: d.Name, Open: func() (io.ReadCloser, error) {
		return openCopy(ctx, d.Path, h.NewCopies, func(string) error { return nil })
	}}
}

// stopTrackingChanges removes what an earlier continuous backup left in the databases: nothing
// would prune their record of changes.
func stopTrackingChanges(ctx context.Context, h datadir.Home) error {
	all, err := databasesOf(h)
	for _, d := range all {
		if err := rowlog.Remove(ctx, d.Path); err != nil {
			// Whatever needs a corrupt database reports it; payouts may not need this one.
			slog.Warn("continuous backup: cannot remove change tracking", "file", d.Name, "error", err)
		}
	}
	return err
}

// rewind takes a copy of the webhooks back to the pinned position: they may have been told of
// events behind it, which a restored ledger does not have.
func (w *collector) rewind(copied string) error {
	missing := map[string]int64{}
	for e, err := range w.store.ReadAll(w.ctx, w.position, eventstore.Filter{StreamPrefix: domain.MerchantStream("")}, 0) {
		if err != nil {
			return err
		}
		if _, is := missing[e.Stream]; !is {
			missing[e.Stream] = e.Revision
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return webhooks.Rewind(w.ctx, copied, missing)
}

// ScrubDatabases rewrites the restored databases that hold personal data: in backups of earlier
// releases, their unused space has copies of rows. Nobody may have them open.
func ScrubDatabases(ctx context.Context, h datadir.Home) error {
	all, err := databasesOf(h)
	for _, d := range all {
		if !d.Personal {
			continue
		}
		clean := d.Path + ".scrubbed" // not a plain VACUUM, which writes the data to the temporary directory
		if err := datadir.CopySQLite(ctx, d.Path, clean); err != nil {
			return err
		}
		if err := os.Rename(clean, d.Path); err != nil {
			return err
		}
	}
	return err
}
