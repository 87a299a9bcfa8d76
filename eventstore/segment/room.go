package segment

import (
	"fmt"
	"runtime"
	"sync/atomic"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// zeroChunk is how much is zeroed and synced at once. A commit that comes at
// that moment waits for it.
const zeroChunk = 1 << 20

var zeros [zeroChunk]byte

// room is what lies ahead of the writer: zeros in the file being written, and
// the next file. Room makes commits fast, and is what a full disk can't take
// away: the last of it, the reserve, is kept for writes that ask for it.
type room struct {
	reserve int64 // bytes; see Options.Reserve

	// mu is held while zeros are written, and by the writer when it goes beyond
	// them: so the two never touch the same bytes.
	mu     latch
	seg    *segment // nil: none any more
	zeroed atomic.Int64
	used   atomic.Int64 // how far the writer is

	making latch        // held while the next file is made
	ready  *segment     // the next file, made ahead
	next   atomic.Int64 // bytes of zeros in it: it is not used before it has the reserve

	// full: the disk had no room for the reserve. Until it has, only reserved
	// writes are taken.
	full atomic.Bool
}

// begin tells which file is written now.
func (r *room) begin(s *segment, used, zeroed int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seg = s
	r.used.Store(used)
	r.zeroed.Store(zeroed)
}

// keep is how much room must be left behind a write at from that is not reserved:
// the reserve. What of it is not there yet is not waited for, unless the disk has
// been full.
func (r *room) keep(from int64) int64 {
	if r.full.Load() {
		return r.reserve
	}
	return min(r.reserve, max(0, r.zeroed.Load()-from))
}

// whole says whether all of the reserve is there.
func (r *room) whole() bool { return r.zeroed.Load()-r.used.Load() >= r.reserve }

// lacks says whether the keeper has something to do.
func (r *room) lacks(ahead, full int64) bool {
	zeroed, used := r.zeroed.Load(), r.used.Load()
	if used > full/2 && r.next.Load() < r.reserve {
		return true
	}
	return zeroed-used < r.reserve+ahead/2 && zeroed < full+r.reserve
}

// write writes buf at off, where the writer is.
func (r *room) write(h *handle, buf []byte, off int64) error {
	end := off + int64(len(buf))
	if end > r.zeroed.Load() {
		r.mu.Lock()
		defer r.mu.Unlock()
	}
	if _, err := h.WriteAt(buf, off); err != nil {
		return err
	}
	if end > r.zeroed.Load() {
		r.zeroed.Store(end)
	}
	r.used.Store(end)
	return nil
}

// extend fills the file with zeros up to goal; the next sync makes them durable.
func (r *room) extend(h *handle, goal int64) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for at := r.zeroed.Load(); at < goal; {
		n := min(zeroChunk, goal-at)
		if _, err := h.WriteAt(zeros[:n], at); err != nil {
			r.full.Store(r.full.Load() || vfs.IsFull(err))
			return err
		}
		at += n
		r.zeroed.Store(at)
	}
	return nil
}

// erase takes what was written at off, up to end, out of the file again. Where
// there was room before, there is room again, if the disk lets that happen.
func (r *room) erase(h *handle, off, end int64) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	zeroed := r.zeroed.Load()
	for at := off; at < min(end, zeroed); {
		n := min(zeroChunk, min(end, zeroed)-at)
		if _, err := h.WriteAt(zeros[:n], at); err != nil {
			zeroed = off // then without the room
			break
		}
		at += n
	}
	zeroed = max(zeroed, off)
	if size, err := h.Size(); err != nil || size > zeroed {
		if err := h.Truncate(zeroed); err != nil {
			return err
		}
	}
	r.zeroed.Store(zeroed)
	r.used.Store(off)
	return nil
}

// leaveRoom gives the room behind off back, for good; but for the reserve when
// the disk is full: it will be needed when the log is opened again.
func (l *Log) leaveRoom(h *handle, off int64) error {
	r := &l.room
	r.mu.Lock()
	s := r.seg
	r.seg = nil // the keeper stops here
	if r.full.Load() {
		off += r.reserve
	}
	var err error
	if r.zeroed.Load() > off {
		if err = h.Truncate(off); err != nil {
			err = fmt.Errorf("truncate %s: %w", s.name, err)
		}
	}
	r.mu.Unlock()
	r.making.Lock()
	defer r.making.Unlock()
	if err != nil || r.next.Load() == 0 || r.full.Load() {
		return err
	}
	next, err := l.files.acquire(r.ready.path)
	if err != nil {
		return err
	}
	defer l.files.release(next)
	r.next.Store(0)
	if err := next.Truncate(r.ready.file.framesStart()); err != nil {
		return fmt.Errorf("truncate %s: %w", r.ready.name, err)
	}
	return nil
}

// zeroSome zeroes one chunk ahead of the writer. done: there is enough room.
func (l *Log) zeroSome() (done bool, err error) {
	r := &l.room
	makeWay()
	r.mu.Lock()
	s := r.seg
	if s == nil {
		r.mu.Unlock()
		return true, nil
	}
	from, used := r.zeroed.Load(), r.used.Load()
	// The reserve may go over the file's size: should the disk be full when the
	// file is, the writer stays in it.
	goal := min(used+max(0, l.opt.ZeroAhead), max(used, s.file.full)) + r.reserve
	if from >= goal {
		r.mu.Unlock()
		return true, nil
	}
	h, err := l.files.acquire(s.path)
	if err != nil {
		r.mu.Unlock()
		return true, err
	}
	defer l.files.release(h)
	n := min(zeroChunk, goal-from)
	_, err = h.WriteAt(zeros[:n], from)
	if err == nil {
		r.zeroed.Store(from + n)
	}
	r.mu.Unlock()
	if err != nil {
		return true, fmt.Errorf("zero %s: %w", s.name, err)
	}
	return false, l.syncRoom(h, s)
}

// makeWay comes before background work waits for the disk: what is queued on this
// processor would wait with it. Go gives its queue to others when it notices, and that
// took up to 10 ms.
func makeWay() { runtime.Gosched() }

// syncRoom syncs what was zeroed, so that the next commit does not have to: a
// commit's sync covers the whole file. An error here may be the one and only
// report that a commit's data did not reach the disk.
func (l *Log) syncRoom(h *handle, s *segment) error {
	makeWay()
	err := h.Sync()
	if err != nil {
		err = fmt.Errorf("sync %s: %w", s.name, err)
		l.poison(err)
	}
	return err
}
