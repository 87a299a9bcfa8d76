package segment

import (
	"context"
	"fmt"
	"syscall"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// commit writes the collected requests as one and answers them.
//
// A crash before the sync returns leaves any part of the new sectors on the
// disk. The frames' checksums tell; none of it was acknowledged; no sector that
// holds acknowledged events is changed, because frames begin on sectors.
func (w *writer) commit() {
	l := w.log
	if err := l.Err(); err != nil {
		w.answerAll(fmt.Errorf("%w: %w", eventstore.ErrUnavailable, err))
		return
	}
	if l.opt.Foreground {
		w.makeRoom()
	}
	due := w.due()
	if err := w.rotate(due); err != nil {
		w.answerAll(err)
		return
	}
	refusal, err := w.claim(due)
	if err != nil {
		l.poison(fmt.Errorf("zero %s: %w", w.seg.name, err))
		w.answerAll(fmt.Errorf("%w: %w", eventstore.ErrUnavailable, err))
		return
	}
	w.encode(refusal)
	if len(w.buf) == 0 {
		w.sealAsked()
		w.answer()
		return
	}
	if err := l.room.write(w.file, w.buf, w.end); err != nil {
		w.rollback(err)
		return
	}
	if l.room.reserve == 0 {
		l.room.full.Store(false)
	}
	if err := w.file.Sync(); err != nil {
		w.dropAdditions()
		l.poison(fmt.Errorf("sync %s: %w", w.seg.name, err))
		w.failEncoded(fmt.Errorf("%w: %w", eventstore.ErrUnknownOutcome, err))
		return
	}
	w.publish()
	w.sealAsked()
	w.answer()
}

// makeRoom does the keeper's work, as far as a reserve depends on it.
func (w *writer) makeRoom() {
	if w.log.room.reserve == 0 || !w.due() {
		return
	}
	if _, err := w.log.makeRoom(); err != nil && !vfs.IsFull(err) {
		w.log.poison(err)
	}
}

// due says whether the disk may be asked for room: always, but once it was full
// only now and then.
func (w *writer) due() bool {
	if !w.log.room.full.Load() {
		return true
	}
	now := time.Now()
	if now.Sub(w.probed) < w.log.opt.probeEvery {
		return false
	}
	w.probed = now
	return true
}

// errNoRoom is what the disk said not long ago.
var errNoRoom = fmt.Errorf("the disk was full at the last attempt; waiting before retrying: %w", syscall.ENOSPC)

// claim finds room for the batch. It returns why only reserved writes can be
// taken, or nil. Nothing of the batch has been written when it says so.
func (w *writer) claim(due bool) (refusal, err error) {
	r := &w.log.room
	end := w.end + int64(w.most())
	keep := r.keep(w.end)
	switch {
	case w.size == 0 || end+keep <= r.zeroed.Load():
		return nil, nil
	case r.full.Load() && !due:
		return errNoRoom, nil
	case r.reserve == 0:
		return nil, nil // the write finds out
	}
	if err = r.extend(w.file, end+keep); vfs.IsFull(err) {
		w.probed = time.Now()
		return err, nil
	}
	if err == nil && r.whole() {
		r.full.Store(false)
	}
	return nil, err
}

// most is how many bytes the batch takes at most.
func (w *writer) most() int {
	frames := w.size/w.log.opt.frameBytes + 1
	return w.size + frames*(frameHeaderBytes+w.seg.file.sector)
}

// publish shows the batch, which is durable, to readers and subscribers.
func (w *writer) publish() {
	l := w.log
	first := w.tail + 1
	l.mu.Lock()
	for _, a := range w.added {
		l.take(a.stream, a.entry)
	}
	for _, m := range w.marks {
		w.seg.addMark(m.pos, m.off)
	}
	if w.seg.empty() {
		w.seg.first = first
	}
	w.end += int64(len(w.buf))
	w.tail = w.pos - 1
	w.seg.last, w.seg.end, l.tail = w.tail, w.end, w.tail
	// Under the same lock: a subscriber that sees the new tail finds it in memory,
	// and one that finds it in memory can't look before it is the tail.
	l.ring.add(w.seg.file, w.buf, first, w.tail)
	l.mu.Unlock()
	l.subs.wake()
	if l.room.lacks(max(0, l.opt.ZeroAhead), w.seg.file.full) {
		wake(l.roomWork)
	}
	w.active = time.Now()
	w.forget()
}

// forget empties the batch, but for its requests.
func (w *writer) forget() {
	w.buf, w.marks = nil, w.marks[:0]
	clear(w.added)
	w.added = w.added[:0]
}

// dropAdditions takes the batch back from the streams: it will not be there.
func (w *writer) dropAdditions() {
	for _, a := range w.added {
		if a.stream.next--; a.stream.next == 0 {
			w.log.mu.Lock()
			delete(w.log.streams, a.stream.name)
			w.log.mu.Unlock()
		}
	}
	w.forget()
}

// rollback deals with a write that failed. A full disk is no damage: what was
// written of the batch is taken out again, durably, so that "nothing was written"
// is still true after a crash. Everything else poisons the log.
func (w *writer) rollback(err error) {
	end := w.end + int64(len(w.buf))
	w.dropAdditions()
	if !vfs.IsFull(err) {
		w.log.poison(fmt.Errorf("write %s: %w", w.seg.name, err))
		w.failEncoded(fmt.Errorf("%w: %w", eventstore.ErrUnknownOutcome, err))
		return
	}
	w.log.room.full.Store(true)
	w.probed = time.Now()
	gone := w.log.room.erase(w.file, w.end, end)
	if gone == nil {
		gone = w.file.Sync()
	}
	if gone != nil {
		w.log.poison(fmt.Errorf("erase in %s: %w", w.seg.name, gone))
		w.failEncoded(fmt.Errorf("%w: %w", eventstore.ErrUnknownOutcome, gone))
		return
	}
	wake(w.log.roomWork)
	w.failEncoded(fmt.Errorf("%w: %w", eventstore.ErrFull, err))
}

// failEncoded answers err to every write of the batch that has no other error.
func (w *writer) failEncoded(err error) {
	for _, r := range w.reqs {
		for i := range r.results {
			if r.results[i].Err == nil {
				r.results[i] = eventstore.Result{Err: err}
			}
		}
	}
	w.answer()
}

// answerAll fails requests that were not even looked at.
func (w *writer) answerAll(err error) {
	for _, r := range w.reqs {
		r.state.Store(encoded)
	}
	w.failEncoded(err)
}

// answer wakes the callers. A request belongs to its caller from then on.
func (w *writer) answer() {
	for i, r := range w.reqs {
		r.done <- struct{}{}
		w.reqs[i] = nil
	}
	w.reqs = w.reqs[:0]
}

// overshoot bounds how far a file may go over its size, the reserve aside, while
// there is no next one to go on in: offsets stay within 32 bits.
const overshoot = 1 << 30

// rotate begins the next file when this one is full. Everything in this one is
// durable, so a frame in the next proves that this one is whole. Where there is
// no room for the next, the writer goes on in this one: it may still have some.
func (w *writer) rotate(due bool) error {
	if w.end < w.seg.file.full || w.seg.empty() {
		return nil
	}
	l := w.log
	must := w.end >= w.seg.file.full+min(w.seg.file.full, overshoot)+l.room.reserve
	if l.room.full.Load() && !due && !must {
		return nil
	}
	next, h, err := l.nextFile(w.seg.file.number+1, must)
	if err != nil {
		return w.notRotated(err, must)
	}
	if next == nil {
		return nil
	}
	l.mu.Lock()
	l.retire(w.seg)
	next.first, next.last, next.end = w.tail+1, w.tail, next.file.framesStart()
	l.segs = append(l.segs, next)
	l.mu.Unlock()
	l.files.release(w.file)
	w.seg, w.file, w.end, w.seals = next, h, next.file.framesStart(), [2]uint64{}
	if l.opt.Foreground {
		err := l.finishFull()
		if err == nil {
			err = l.packFull(context.Background(), func() error { return nil })
		}
		if err != nil {
			l.poison(err)
			return fmt.Errorf("%w: %w", eventstore.ErrUnavailable, err)
		}
	} else {
		wake(l.indexWork)
	}
	return nil
}

// notRotated deals with a next file that can't be made.
func (w *writer) notRotated(err error, must bool) error {
	l := w.log
	if vfs.IsFull(err) && l.Err() == nil {
		l.room.full.Store(true)
		w.probed = time.Now()
		if must {
			return fmt.Errorf("%w: %w", eventstore.ErrFull, err)
		}
		return nil
	}
	l.poison(err)
	return fmt.Errorf("%w: %w", eventstore.ErrUnavailable, err)
}
