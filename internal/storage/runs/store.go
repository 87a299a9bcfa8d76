package runs

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// memSlack times MemBytes is where Ready says no: writing runs fails, or is slower than
// entries come in.
const memSlack = 4

// errBehind: there is no room for more.
var errBehind = errors.New("the disk cannot keep up with writes")

// Options say where a store is, and what it holds. Dir is made if it does not exist;
// one process at a time has it open.
type Options struct {
	FS   vfs.FS
	Dir  string
	Form Form
	// Shape names what the values mean. What was written under another one is dropped.
	Shape uint64
	// Filling is another number each time that a store is opened, or 0. All runs have the
	// one that was given when the first of them was written, so that runs of another
	// filling of the directory don't pass for ours.
	Filling uint64
	// MemBytes bounds what waits in memory to be written, FlushEvery how long it does; 0
	// is for ever.
	MemBytes   int
	FlushEvery time.Duration
	// Inline has runs written and merged within Work instead of in the background, so
	// that a simulation makes the same calls every time.
	Inline bool
}

// Store keeps entries. All methods may be called concurrently, but for Reset.
type Store struct {
	o        Options
	dir      dir
	scanners sync.Pool

	flushing sync.Mutex // held while a run is written from memory
	merging  sync.Mutex // held while runs are merged

	mu       sync.RWMutex // everything below; flushing and merging come before it
	active   *Table
	sealed   []layer // to be written or being written, oldest first; none is changed any more
	through  uint64  // of the last Put
	runs     []*run  // oldest first; the slice is replaced, never changed
	end      Header  // where the runs end and the next one goes on
	flushErr error   // of the last flush; nil after one that worked
	mergeErr error
	spoilt   error // damage that the next Open mends
	dropped  []error
	closed   bool

	written atomic.Int64

	wakeFlush, wakeMerge chan struct{} // hold one wake-up each
	stop                 chan struct{}
	workers              sync.WaitGroup
}

// Open finds the longest intact sequence of runs, and removes every other one; Dropped
// says which and why. An error means that the directory can't be read or written, not
// that its content is bad.
func Open(o Options) (*Store, error) {
	s := &Store{
		o: o, dir: dir{o.FS, o.Dir, o.Form.Prefix}, active: newTable(0), end: Header{Filling: o.Filling},
		scanners:  sync.Pool{New: func() any { return new(scanner) }},
		wakeFlush: make(chan struct{}, 1), wakeMerge: make(chan struct{}, 1), stop: make(chan struct{}),
	}
	if err := s.load(); err != nil {
		release(s.runs)
		return nil, err
	}
	if !o.Inline {
		s.workers.Go(s.flushLoop)
		s.workers.Go(s.mergeLoop)
	}
	return s, nil
}

func (s *Store) load() error {
	return s.dir.load(func(f Flushes) (keep bool, err error) {
		r, err := s.openRun(f)
		switch {
		case err == nil:
			s.runs = append(s.runs, r)
			s.end = r.Header
			return true, nil
		case errors.Is(err, s.o.Form.Damaged):
			s.dropped = append(s.dropped, fmt.Errorf("%s: %w", s.dir.name(f), err))
			return false, nil
		}
		return false, err
	})
}

// Dropped tells what Open threw away, nil if everything was intact.
func (s *Store) Dropped() []error { return s.dropped }

// Put changes what waits in memory, all in one step: change is called with the table.
// through is how far that goes in what the entries are taken from: it becomes Through
// when a run has them. When memory is full, somebody has to call Work or Flush.
func (s *Store) Put(through uint64, change func(*Table)) (full bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return false, s.o.Form.Closed
	}
	change(s.active)
	s.through = max(s.through, through)
	return s.waiting() >= s.o.MemBytes, nil
}

// PutBatch puts a batch that was sorted beside the table, where nobody waits for it to
// be copied. It is the store's from then on.
func (s *Store) PutBatch(b *Batch) (full bool, err error) {
	return s.Put(0, func(*Table) {
		s.seal()
		s.sealed = append(s.sealed, b)
	})
}

// Through is how far runs have what was put; see Put.
func (s *Store) Through() uint64 {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.end.Through
}

// Next is the flush that will have what is put from now on, or a later one will.
func (s *Store) Next() uint64 {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.end.Last + 1
}

// Ready says whether there is room for more.
func (s *Store) Ready() error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.waiting() < memSlack*s.o.MemBytes {
		return nil
	}
	err := s.flushErr
	if err == nil {
		err = errBehind
	}
	return fmt.Errorf("%d bytes are waiting to be flushed: %w", s.waiting(), err)
}

// waiting is how many bytes are not in a run yet.
func (s *Store) waiting() int {
	n := s.active.bytes()
	for _, t := range s.sealed {
		n += t.bytes()
	}
	return n
}

// Err is why the last flush or merge did not work, nil if it did. Nothing is lost by
// it: entries stay in memory, and the next try comes by itself. Of damage it tells if the
// store is no good with it (Form.Whole).
func (s *Store) Err() error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return errors.Join(s.flushErr, s.mergeErr, s.spoilt)
}

// Stats are figures for operators.
type Stats struct {
	Entries      int64 // counted once per run that has them
	Runs         int
	MemoryBytes  int64 // filters, indexes and what waits to be written
	DiskBytes    int64
	WrittenBytes int64 // to runs since Open
}

// Stats describes the store as it is now.
func (s *Store) Stats() Stats {
	s.mu.RLock()
	defer s.mu.RUnlock()
	st := Stats{
		Entries: int64(s.active.len()), Runs: len(s.runs), MemoryBytes: int64(s.waiting()), WrittenBytes: s.written.Load(),
	}
	for _, t := range s.sealed {
		st.Entries += int64(t.len())
	}
	for _, r := range s.runs {
		st.Entries += r.Count
		st.MemoryBytes += r.memory()
		st.DiskBytes += r.Size
	}
	return st
}

// Reset forgets everything, as if the directory had been empty.
func (s *Store) Reset() error {
	s.flushing.Lock()
	defer s.flushing.Unlock()
	s.merging.Lock()
	defer s.merging.Unlock()
	s.mu.Lock()
	defer s.mu.Unlock()
	release(s.runs)
	s.active, s.sealed, s.through, s.runs, s.end, s.spoilt = newTable(0), nil, 0, nil, Header{Filling: s.o.Filling}, nil
	return s.dir.clear()
}

// Close writes what is in memory and releases everything. After an error the store is
// closed as well.
func (s *Store) Close() error {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return nil
	}
	s.closed = true // no Put or Get from here on
	s.mu.Unlock()
	close(s.stop)
	s.workers.Wait()
	s.merging.Lock() // a merge that a caller runs inline
	defer s.merging.Unlock()
	err := s.flush()
	s.mu.Lock()
	defer s.mu.Unlock()
	release(s.runs)
	s.runs = nil
	return err
}
