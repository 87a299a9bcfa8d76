package runs

import (
	"errors"
	"io/fs"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// syncEvery bounds how much unsynced data of a run is in the page cache: the log's own
// sync must not wait behind hundreds of megabytes of it.
const syncEvery = 1 << 20

// fileWriter writes a run under a temporary name, the header at last: only then is all known
// that it tells.
type fileWriter struct {
	file vfs.File // stays open after finish, for who reads it
	size int64    // where the next write goes

	dir       dir
	name, tmp string
	unsynced  int
}

// create starts the run of f, with room for a header of so many bytes.
func (d dir) create(f Flushes, header int64) (*fileWriter, error) {
	w := &fileWriter{size: header, dir: d, name: d.name(f)}
	w.tmp = w.name + tmpSuffix
	// An earlier try may have left its file.
	if err := d.Remove(w.tmp); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var err error
	w.file, err = d.Create(w.tmp)
	return w, err
}

// write appends to the run.
func (w *fileWriter) write(b []byte) error {
	n, err := w.file.WriteAt(b, w.size)
	if err != nil {
		return err
	}
	w.size += int64(n)
	if w.unsynced += n; w.unsynced >= syncEvery {
		w.unsynced = 0
		return w.file.Sync()
	}
	return nil
}

// finish writes the header and makes the run durable under its name. A crash before the
// folder is synced leaves either the run, complete, or no run.
func (w *fileWriter) finish(header []byte) error {
	if _, err := w.file.WriteAt(header, 0); err != nil {
		return err
	}
	if err := w.file.Sync(); err != nil {
		return err
	}
	if err := w.dir.Rename(w.tmp, w.name); err != nil {
		return err
	}
	return w.dir.SyncDir(w.dir.path)
}

// abandon gives up after an error. What it leaves is harmless: load removes temporary
// files, and a run that was renamed but whose folder could not be synced is complete; the
// next try replaces it.
func (w *fileWriter) abandon() {
	_ = w.file.Close()
	_ = w.dir.Remove(w.tmp)
}
