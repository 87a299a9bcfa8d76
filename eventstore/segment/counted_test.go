package segment

import (
	"sync/atomic"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// counted counts what is read from a file system.
type counted struct {
	vfs.FS
	calls, bytes atomic.Int64
}

func (c *counted) Open(name string) (vfs.File, error) {
	f, err := c.FS.Open(name)
	if err != nil {
		return nil, err
	}
	return &countedFile{f, c}, nil
}

type countedFile struct {
	vfs.File
	fs *counted
}

func (f *countedFile) ReadAt(p []byte, off int64) (int, error) {
	n, err := f.File.ReadAt(p, off)
	f.fs.calls.Add(1)
	f.fs.bytes.Add(int64(n))
	return n, err
}
