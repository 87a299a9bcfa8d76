package segment

import (
	"fmt"
	"time"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const (
	// standBack is how long the keeper leaves the disk to a writer that is as
	// fast as the keeper.
	standBack = 20 * time.Millisecond
	// probeEvery is how often a full disk is tried again: often enough for
	// people who wait, seldom enough to cost nothing.
	probeEvery = time.Second
)

// keeper keeps room ahead of the writer: zeros in the file being written, and
// the next file when this one is half full. It never holds the writer up: where
// nothing is ready, the writer goes on in a growing file. While the disk is full
// it tries again and again, so that writes go on as soon as there is room.
func (l *Log) keeper() {
	defer l.helpers.Done()
	var wait <-chan time.Time
	work := l.roomWork
	for {
		select {
		case <-work:
		case <-wait:
		case <-l.quit:
			return
		}
		more, err := l.makeRoom()
		wait, work = nil, l.roomWork
		switch {
		case vfs.IsFull(err):
			wait, work = time.After(max(l.opt.probeEvery, time.Millisecond)), nil
		case err != nil:
			l.poison(err)
			return
		case more:
			wait = time.After(standBack)
		}
	}
}

// makeRoom zeroes up to the configured distance. more: it stopped before that.
func (l *Log) makeRoom() (more bool, err error) {
	r := &l.room
	defer func() {
		switch {
		case vfs.IsFull(err):
			r.full.Store(true)
		case err == nil && r.whole():
			r.full.Store(false)
		}
	}()
	if err := l.prepareNext(); err != nil {
		return false, err
	}
	for l.Err() == nil {
		select {
		case <-l.quit:
			return false, nil
		default:
		}
		used := r.used.Load()
		done, err := l.zeroSome()
		if done || err != nil {
			return false, err
		}
		if r.used.Load()-used > zeroChunk/4 {
			return true, nil
		}
	}
	return false, nil
}

// prepareNext makes the next file when this one is half full, with the reserve in
// it.
func (l *Log) prepareNext() error {
	r := &l.room
	r.making.Lock()
	defer r.making.Unlock()
	r.mu.Lock()
	s := r.seg
	half := s != nil && r.used.Load() > s.file.full/2
	r.mu.Unlock()
	if !half || l.Err() != nil {
		return nil
	}
	if r.ready == nil {
		next, err := l.create(s.file.number + 1)
		if err != nil {
			return err
		}
		r.ready = next
	}
	for r.next.Load() < r.reserve {
		if err := l.reserveNext(); err != nil {
			return err
		}
	}
	return nil
}

// reserveNext zeroes one chunk of the next file. The caller holds making.
func (l *Log) reserveNext() error {
	r := &l.room
	h, err := l.files.acquire(r.ready.path)
	if err != nil {
		return err
	}
	defer l.files.release(h)
	n := min(zeroChunk, r.reserve-r.next.Load())
	if _, err := h.WriteAt(zeros[:n], r.ready.file.framesStart()+r.next.Load()); err != nil {
		return fmt.Errorf("zero %s: %w", r.ready.name, err)
	}
	if err := l.syncRoom(h, r.ready); err != nil {
		return err
	}
	r.next.Add(n)
	return nil
}

// nextFile returns the file number, made ahead or now, and lets the keeper go on
// in it. It returns nil when the writer should stay where it is: the reserve is
// there and not yet in the next file.
func (l *Log) nextFile(number uint64, must bool) (*segment, *handle, error) {
	r := &l.room
	if !must && r.next.Load() < min(r.reserve, r.zeroed.Load()-r.used.Load()) {
		return nil, nil, nil
	}
	r.making.Lock()
	defer r.making.Unlock()
	s, room := r.ready, r.next.Load()
	if err := l.Err(); err != nil {
		return nil, nil, err
	}
	if s == nil {
		var err error
		if s, err = l.create(number); err != nil {
			return nil, nil, err
		}
		r.ready = s // should the next step fail, it is not made again
	}
	h, err := l.files.acquire(s.path)
	if err != nil {
		return nil, nil, err
	}
	r.ready = nil
	r.next.Store(0)
	start := s.file.framesStart()
	r.begin(s, start, start+room)
	return s, h, nil
}
