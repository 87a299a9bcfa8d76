package moves

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"sort"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const (
	suffix   = ".positions"
	rowBytes = 24
)

// shortID is enough of an event's ID to notice a row that is damaged or of another log.
type shortID uint64

func shorten(id uuid.UUID) shortID {
	return shortID(binary.BigEndian.Uint64(id[:8]) ^ binary.BigEndian.Uint64(id[8:]))
}

// row is where an event is in the source and in the target of a copy. It is stored as three
// big-endian integers.
type row struct {
	source, target eventstore.Position
	id             shortID
}

func (r row) append(b []byte) []byte {
	b = binary.BigEndian.AppendUint64(b, uint64(r.source))
	b = binary.BigEndian.AppendUint64(b, uint64(r.target))
	return binary.BigEndian.AppendUint64(b, uint64(r.id))
}

func readRow(f io.ReaderAt, index int64) (row, error) {
	var b [rowBytes]byte
	_, err := f.ReadAt(b[:], index*rowBytes)
	field := func(i int) uint64 { return binary.BigEndian.Uint64(b[8*i:]) }
	return row{eventstore.Position(field(0)), eventstore.Position(field(1)), shortID(field(2))}, err
}

// file has a row for each event of one copy, in the log's order. It never changes.
type file struct {
	path string
	rows int64
	last row
}

func (f file) row(index int64) (row, error) {
	r, err := os.Open(f.path)
	if err != nil {
		return row{}, err
	}
	defer r.Close()
	return readRow(r, index)
}

// search returns the first row whose source is at least at, or else the last row.
func (f file) search(at eventstore.Position) (index int64, found row, err error) {
	if at >= f.last.source {
		return f.rows - 1, f.last, nil
	}
	r, err := os.Open(f.path)
	if err != nil {
		return 0, found, err
	}
	defer r.Close()
	index = int64(sort.Search(int(f.rows), func(i int) bool {
		candidate, failed := readRow(r, int64(i))
		if err = errors.Join(err, failed); candidate.source >= at {
			found = candidate
		}
		return candidate.source >= at
	}))
	return index, found, err
}

func list(dir string) (files []file, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != suffix {
			continue
		}
		info, err := entry.Info()
		if err != nil {
			return nil, err
		}
		f := file{path: filepath.Join(dir, entry.Name()), rows: info.Size() / rowBytes}
		if f.rows == 0 || info.Size()%rowBytes != 0 {
			return nil, fmt.Errorf("%s is truncated; copy it from another node, or delete it to stop translating", f.path)
		}
		if f.last, err = f.row(f.rows - 1); err != nil {
			return nil, err
		}
		files = append(files, f)
	}
	return files, nil
}

// Record writes into dir the position of each event of source, there and in its copy target.
// It replaces the record of an earlier run of the same copy.
func Record(ctx context.Context, dir string, source, target eventstore.Store) error {
	f, err := write(ctx, dir, source, target)
	if err == nil && f.rows > 0 {
		err = removePrefixes(dir, f)
	}
	if err != nil {
		return fmt.Errorf("record the positions from before the move in %s: %w", dir, err)
	}
	return nil
}

func write(ctx context.Context, dir string, source, target eventstore.Store) (f file, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return f, err
	}
	partial, err := os.Create(filepath.Join(dir, "partial"))
	if err != nil {
		return f, err
	}
	defer os.Remove(partial.Name())
	defer partial.Close()
	w := bufio.NewWriter(partial)
	next, stop := iter.Pull2(target.ReadAll(ctx, 0, eventstore.Filter{}, 0))
	defer stop()
	for e, err := range source.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil {
			return f, err
		}
		copied, err, _ := next()
		if err != nil {
			return f, err
		}
		if copied.ID != e.ID {
			return f, fmt.Errorf("the copy lacks event %s", e.ID)
		}
		f.rows, f.last = f.rows+1, row{e.Position, copied.Position, shorten(e.ID)}
		if _, err := w.Write(f.last.append(w.AvailableBuffer())); err != nil {
			return f, err
		}
	}
	if err := errors.Join(w.Flush(), partial.Sync(), partial.Close()); err != nil || f.rows == 0 {
		return f, err
	}
	f.path = filepath.Join(dir, fmt.Sprintf("%d-%d-%016x%s", f.last.source, f.last.target, f.last.id, suffix))
	if err := os.Rename(partial.Name(), f.path); err != nil {
		return f, err
	}
	return f, vfs.OS.SyncDir(dir)
}

// removePrefixes removes the files that f continues.
func removePrefixes(dir string, f file) error {
	files, err := list(dir)
	if err != nil {
		return err
	}
	for _, old := range files {
		if old.rows >= f.rows {
			continue
		}
		r, err := f.row(old.rows - 1)
		if err == nil && r == old.last {
			err = os.Remove(old.path)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
