package audit

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// record is a full subtree: its root, and where its last leaf is.
type record struct {
	hash     tlog.Hash
	position eventstore.Position
}

const recordBytes = tlog.HashSize + 8

func (r record) append(b []byte) []byte {
	return binary.BigEndian.AppendUint64(append(b, r.hash[:]...), uint64(r.position))
}

func parseRecord(b []byte) (r record) {
	copy(r.hash[:], b)
	r.position = eventstore.Position(binary.BigEndian.Uint64(b[tlog.HashSize:]))
	return r
}

// level is a row of records, those of one level of the tree: some in a file, the
// newest in memory. Without a file all are in memory.
type level struct {
	name  string
	fs    vfs.FS   // nil: in memory only
	file  vfs.File // nil: not made yet
	saved int64
	fresh []record
	dirty bool // written and not synced
}

func levelName(k int) string { return fmt.Sprintf("level-%d", k+1) }

// openLevel opens a file of records; one that is missing is made when there is a
// record to write. What a crash left of half a record does not count.
func openLevel(fsys vfs.FS, dir string, k int) (*level, error) {
	l := &level{name: path.Join(dir, levelName(k)), fs: fsys}
	f, err := fsys.Open(l.name)
	if errors.Is(err, fs.ErrNotExist) {
		return l, nil
	}
	if err != nil {
		return nil, err
	}
	size, err := f.Size()
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	l.file, l.saved = f, size/recordBytes
	return l, nil
}

func (l *level) count() int64 { return l.saved + int64(len(l.fresh)) }

func (l *level) add(r record) { l.fresh = append(l.fresh, r) }

// cut forgets all records from n on.
func (l *level) cut(n int64) {
	if n <= l.saved {
		l.saved, l.fresh = n, l.fresh[:0]
		return
	}
	l.fresh = l.fresh[:min(int64(len(l.fresh)), n-l.saved)]
}

// read returns the records from first on, n of them.
func (l *level) read(first, n int64) ([]record, error) {
	all := make([]record, 0, n)
	if onDisk := min(n, l.saved-first); onDisk > 0 {
		b := make([]byte, onDisk*recordBytes)
		if _, err := io.ReadFull(io.NewSectionReader(l.file, first*recordBytes, int64(len(b))), b); err != nil {
			return nil, fmt.Errorf("read %s: %w", l.name, err)
		}
		for ; len(b) > 0; b = b[recordBytes:] {
			all = append(all, parseRecord(b))
		}
		first, n = first+onDisk, n-onDisk
	}
	if n > 0 {
		at := first - l.saved
		all = append(all, l.fresh[at:at+n]...)
	}
	return all, nil
}

// root is the root over n records from first on, n being a power of two.
func (l *level) root(first, n int64) (record, error) {
	records, err := l.read(first, n)
	if err != nil {
		return record{}, err
	}
	hashes := make([]tlog.Hash, n)
	for i := range records {
		hashes[i] = records[i].hash
	}
	return record{fold(hashes), records[n-1].position}, nil
}

// write moves what is in memory to the file.
func (l *level) write() error {
	if l.fs == nil || len(l.fresh) == 0 {
		return nil
	}
	if l.file == nil {
		f, err := l.fs.Create(l.name)
		if err == nil {
			err = l.fs.SyncDir(path.Dir(l.name))
		}
		if err != nil {
			return fmt.Errorf("create %s: %w", l.name, err)
		}
		l.file = f
	}
	b := make([]byte, 0, len(l.fresh)*recordBytes)
	for _, r := range l.fresh {
		b = r.append(b)
	}
	if _, err := l.file.WriteAt(b, l.saved*recordBytes); err != nil {
		return fmt.Errorf("write %s: %w", l.name, err)
	}
	l.saved, l.fresh, l.dirty = l.count(), l.fresh[:0], true
	return nil
}

func (l *level) sync() error {
	if err := l.write(); err != nil || !l.dirty {
		return err
	}
	if err := l.file.Sync(); err != nil {
		return fmt.Errorf("sync %s: %w", l.name, err)
	}
	l.dirty = false
	return nil
}

func (l *level) close() error {
	if l.file == nil {
		return nil
	}
	return l.file.Close()
}

// differs is the first record of l that is not in other, -1 for none.
func (l *level) differs(other *level) (int64, error) {
	const step = 4096
	for at := int64(0); at < l.count(); at += step {
		n := min(step, l.count()-at)
		ours, err := l.read(at, n)
		if err != nil {
			return at, err
		}
		theirs, err := other.read(at, max(0, min(n, other.count()-at)))
		if err != nil {
			return at, err
		}
		for i := range ours {
			if i >= len(theirs) || ours[i] != theirs[i] {
				return at + int64(i), nil
			}
		}
	}
	return -1, nil
}
