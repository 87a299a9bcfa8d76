package segment

import (
	"errors"
	"sync"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// maxHandles bounds the open files of a log that nobody is using just now: a
// log of a hundred gigabytes has thousands, a process may have 1,024.
const maxHandles = 128

// handles keeps files open between uses, least recently used out first.
type handles struct {
	fs    vfs.FS
	cache *blockCache

	mu     sync.Mutex
	open   map[string]*handle
	clock  uint64
	epoch  uint64 // counts the files that were replaced
	closed bool
}

// handle is an open file and the number of its users.
type handle struct {
	vfs.File          // as it was written
	stored   vfs.File // as it lies on the disk: compressed, maybe

	path  string
	users int
	used  uint64
	gone  bool // no longer in open: the last user closes it

	syncing latch
	syncErr error // the first failure; guarded by syncing
}

// Sync fails for good once it has failed. The operating system reports a write error to one sync
// only and drops the dirty pages, so a concurrent or later sync would succeed for lost data.
func (h *handle) Sync() error {
	h.syncing.Lock()
	defer h.syncing.Unlock()
	if h.syncErr == nil {
		h.syncErr = h.File.Sync()
	}
	return h.syncErr
}

func newHandles(fs vfs.FS) *handles {
	return &handles{fs: fs, cache: newBlockCache(), open: map[string]*handle{}}
}

// packed says whether it is a compressed segment.
func (h *handle) packed() bool { return h.File != h.stored }

// acquire opens path or shares the handle that is open already. Every acquire
// has its release. The file is opened without the lock, which others need for
// files that are open already.
func (h *handles) acquire(path string) (*handle, error) {
	for {
		f, epoch, err := h.share(path)
		if f != nil || err != nil {
			return f, err
		}
		file, stored, err := openStored(h.fs, path, h.cache)
		if err != nil {
			return nil, err
		}
		if f, err = h.keep(path, file, stored, epoch); f != nil || err != nil {
			return f, err
		}
	}
}

// share returns the handle that is open, or nil.
func (h *handles) share(path string) (f *handle, epoch uint64, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return nil, 0, errClosed
	}
	h.clock++
	if f = h.open[path]; f != nil {
		f.users++
		f.used = h.clock
	}
	return f, h.epoch, nil
}

// keep takes over a file that was opened since epoch. It returns nil when a file
// was replaced since then: file may be the old one.
func (h *handles) keep(path string, file, stored vfs.File, epoch uint64) (*handle, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return nil, errors.Join(errClosed, file.Close())
	}
	if h.epoch != epoch {
		return nil, file.Close()
	}
	if f := h.open[path]; f != nil { // somebody else was faster
		f.users++
		return f, file.Close()
	}
	f := h.add(path, file, stored)
	h.evict()
	return f, nil
}

// adopt takes over a file that was just made, with one user.
func (h *handles) adopt(path string, file vfs.File) *handle {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.clock++
	return h.add(path, file, file)
}

func (h *handles) add(path string, file, stored vfs.File) *handle {
	f := &handle{File: file, stored: stored, path: path, users: 1, used: h.clock, syncing: newLatch()}
	h.open[path] = f
	return f
}

// evict closes the unused handle that was used longest ago, when there are too
// many.
func (h *handles) evict() {
	if len(h.open) <= maxHandles {
		return
	}
	var oldest *handle
	for _, f := range h.open {
		if f.users == 0 && (oldest == nil || f.used < oldest.used) {
			oldest = f
		}
	}
	if oldest == nil {
		return
	}
	delete(h.open, oldest.path)
	oldest.Close()
}

func (h *handles) release(f *handle) {
	h.mu.Lock()
	defer h.mu.Unlock()
	f.users--
	if f.users == 0 && f.gone {
		f.Close()
	}
}

// forget drops path from the cache: the file has been replaced or removed. Who
// has it open keeps the old one.
func (h *handles) forget(path string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.epoch++
	if f := h.open[path]; f != nil {
		h.drop(f)
	}
}

func (h *handles) drop(f *handle) error {
	delete(h.open, f.path)
	f.gone = true
	if f.users == 0 {
		return f.Close()
	}
	return nil
}

// close closes all handles; those in use close with their last release.
func (h *handles) close() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.closed = true
	var errs []error
	for _, f := range h.open {
		errs = append(errs, h.drop(f))
	}
	return errors.Join(errs...)
}
