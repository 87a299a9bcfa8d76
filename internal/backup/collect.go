package backup

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
	"github.com/amends-ledger/amends/rails/sandbox"
)

const checkpointFile = "checkpoints/" + audit.LatestFile

// eventReader is what the adjustment of a copied database needs of a log.
type eventReader interface {
	ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error]
}

// collector takes the snapshots of the parts, for a backup or a frozen copy.
type collector struct {
	store   eventReader
	key     *audit.Key
	h       datadir.Home // that is read
	dest    string
	ctx     context.Context // of the backup, which is one call
	secrets bool
	// continuous leaves out the databases.
	continuous bool

	// Set when the log is pinned.
	log        []fileset.Item
	position   eventstore.Position
	checkpoint audit.Checkpoint

	items []fileset.Item
}

// collect adds the parts that are read before the log is pinned, or the others.
func (w *collector) collect(beforeLog bool) error {
	shares, err := w.h.Shares()
	if err != nil {
		return err
	}
	for _, p := range w.h.Parts() {
		if !p.BackedUp(w.secrets) || p.BeforeLog != beforeLog || shares && p.Shared {
			continue
		}
		items, err := w.snapshot(p)
		if err != nil {
			return err
		}
		w.items = append(w.items, items...)
	}
	return nil
}

func (w *collector) snapshot(p datadir.Part) ([]fileset.Item, error) {
	switch p.Name {
	case datadir.Relative.Log():
		return w.log, nil
	case checkpointFile:
		return inMemory(p.Name, w.checkpoint.Signed), nil
	case "checkpoints/" + audit.PublicFile:
		return inMemory(p.Name, []byte(w.key.Public.String()+"\n")), nil
	case datadir.Relative.HadPath():
		return w.hadAndFactors(p.Name)
	case datadir.Relative.FactorsFile():
		return nil, nil // hadAndFactors includes it
	}
	if p.SQLite != nil {
		return w.sqliteSnapshot(p)
	}
	return w.files(p)
}

// files are the existing files of a part.
func (w *collector) files(p datadir.Part) (items []fileset.Item, err error) {
	names, err := fs.Glob(os.DirFS(string(w.h)), p.Name)
	for _, name := range names {
		switch {
		case slices.Contains(datadir.SidecarSuffixes[1:], filepath.Ext(name)): // a lock, or half a write
		case !p.BeforeLog:
			items = append(items, fileset.Item{Name: name, Open: func() (io.ReadCloser, error) { return os.Open(w.h.Path(name)) }})
		default:
			if b, err := os.ReadFile(w.h.Path(name)); err == nil {
				items = append(items, inMemory(name, b)...)
			} else if !errors.Is(err, fs.ErrNotExist) {
				return nil, err
			}
		}
	}
	return items, err
}

func inMemory(name string, content []byte) []fileset.Item {
	return []fileset.Item{{Name: name, Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }}}
}

// hadAndFactors reads what the ledger has had and the second factors so that they agree: the
// first is the same before and after the second was read.
func (w *collector) hadAndFactors(name string) (items []fileset.Item, err error) {
	read := func(path string) []byte {
		b, readErr := os.ReadFile(path)
		if !errors.Is(readErr, fs.ErrNotExist) {
			err = errors.Join(err, readErr)
		}
		return b
	}
	had, factors := read(w.h.HadPath()), read(w.h.FactorsFile())
	for again := read(w.h.HadPath()); err == nil && !bytes.Equal(had, again); again = read(w.h.HadPath()) {
		had, factors = again, read(w.h.FactorsFile())
	}
	if had == nil { // that it never had anything is said as well
		had = datadir.Had{Version: datadir.HadVersion}.Encode()
	}
	if factors != nil {
		items = inMemory(filepath.Base(w.h.FactorsFile()), factors)
	}
	return append(inMemory(name, had), items...), err
}

// database copies a database when it is its turn. change may change the copy.
func (w *collector) database(path string, change func(w *collector, copied string) error) func() (io.ReadCloser, error) {
	return func() (io.ReadCloser, error) {
		newDir := func() (string, error) { return os.MkdirTemp(w.dest, ".partial-db-") } // what a crash leaves goes with the next backup
		return openCopy(w.ctx, path, newDir, func(copied string) error {
			if err := rowlog.Remove(w.ctx, copied); err != nil || change == nil {
				return err
			}
			return change(w, copied)
		})
	}
}

// openCopy copies a database into a new directory, which closing the copy deletes.
func openCopy(ctx context.Context, path string, newDir func() (string, error), change func(copied string) error) (io.ReadCloser, error) {
	dir, err := newDir()
	if err != nil {
		return nil, err
	}
	copied, to := &temporaryFile{dir: dir}, filepath.Join(dir, filepath.Base(path))
	if err = datadir.CopySQLite(ctx, path, to); err == nil {
		err = change(to)
	}
	if err == nil {
		copied.File, err = os.Open(to)
	}
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	return copied, nil
}

// trim takes out of a copy of the demo rail's book what the log up to the pinned
// position has not submitted.
func (w *collector) trim(copied string) error {
	var later []string
	filter := eventstore.Filter{StreamPrefix: domain.MerchantStream(""), Types: []string{domain.TypeName(domain.PayoutSubmitted{})}}
	for e, err := range w.store.ReadAll(w.ctx, w.position, filter, 0) {
		if err != nil {
			return err
		}
		submitted, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			return err
		}
		later = append(later, submitted.(domain.PayoutSubmitted).Reference)
	}
	if len(later) == 0 {
		return nil
	}
	return sandbox.Forget(w.ctx, copied, later)
}

// temporaryFile goes with its folder when it is closed.
type temporaryFile struct {
	*os.File
	dir string
}

func (t *temporaryFile) Close() error { return errors.Join(t.File.Close(), os.RemoveAll(t.dir)) }
