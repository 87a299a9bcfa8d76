//go:build unix

package overlay

import (
	"errors"
	"io"
	"os"
	"sync"
)

const pageBytes = 4096

// node is a file: pages that were written, over a file of the disk or nothing.
type node struct {
	path string // on the disk; "" for one that was made here
	made bool
	was  int64 // its size on the disk

	mu    sync.RWMutex
	pages map[int64][]byte
	size  int64
	under int64 // bytes of the disk's file that still count: it may have been cut
	first int64 // byte that was written, -1 for none
}

func (n *node) length() int64 {
	n.mu.RLock()
	defer n.mu.RUnlock()
	return n.size
}

func (n *node) change() (c Change, changed bool) {
	n.mu.RLock()
	defer n.mu.RUnlock()
	c = Change{Kind: Changed, Offset: n.first, Size: n.size, Was: n.was}
	if cut := n.size < n.was; cut && (n.first < 0 || n.first >= n.size) {
		c.Kind, c.Offset = Cut, n.size
	}
	return c, n.first >= 0 || n.size != n.was
}

// file is an open node.
type file struct {
	*node
	disk *os.File // nil for one that was made here
}

// Size is the size as written here.
func (f *file) Size() (int64, error) { return f.length(), nil }

// ReadAt reads what was written here, else the disk.
func (f *file) ReadAt(p []byte, off int64) (int, error) {
	f.mu.RLock()
	defer f.mu.RUnlock()
	if off >= f.size {
		return 0, io.EOF
	}
	n := int(min(int64(len(p)), f.size-off))
	if err := f.below(p[:n], off); err != nil {
		return 0, err
	}
	for at := off - off%pageBytes; len(f.pages) > 0 && at < off+int64(n); at += pageBytes {
		if page := f.pages[at]; page != nil {
			from, to := max(at, off), min(at+pageBytes, off+int64(n))
			copy(p[from-off:to-off], page[from-at:to-at])
		}
	}
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

// below reads the disk's file, and zeros behind its end.
func (f *file) below(p []byte, off int64) error {
	n := max(0, min(int64(len(p)), f.under-off))
	clear(p[n:])
	if n == 0 || f.disk == nil {
		clear(p)
		return nil
	}
	got, err := f.disk.ReadAt(p[:n], off)
	if int64(got) == n {
		return nil
	}
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF // somebody cuts it under our eyes
	}
	return err
}

// WriteAt writes to memory.
func (f *file) WriteAt(p []byte, off int64) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.pages == nil {
		f.pages = map[int64][]byte{}
	}
	if len(p) > 0 && (f.first < 0 || off < f.first) {
		f.first = off
	}
	for done := 0; done < len(p); {
		at := off + int64(done)
		start := at - at%pageBytes
		page := f.pages[start]
		if page == nil {
			page = make([]byte, pageBytes)
			if err := f.below(page, start); err != nil {
				return done, err
			}
			f.pages[start] = page
		}
		done += copy(page[at-start:], p[done:])
	}
	f.size = max(f.size, off+int64(len(p)))
	return len(p), nil
}

// Truncate cuts in memory, or extends with zeros.
func (f *file) Truncate(size int64) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if size < f.size {
		f.under = min(f.under, size)
		for at, page := range f.pages {
			if at >= size {
				delete(f.pages, at)
			} else if at+pageBytes > size {
				clear(page[size-at:])
			}
		}
	}
	f.size = size
	return nil
}

// Sync does nothing: nothing here is durable.
func (f *file) Sync() error { return nil }

// Close closes the disk's file.
func (f *file) Close() error {
	if f.disk == nil {
		return nil
	}
	return f.disk.Close()
}
