package snapshot

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/storage/runs"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const (
	// DefaultMemBytes is what waits in memory before it is written: the records of
	// about 40,000 payouts, and so less than a second of folding after a crash.
	DefaultMemBytes = 16 << 20
	// DefaultFlushEvery bounds how long anything waits, and so what a crash costs a
	// ledger that has little to do, or does much that leaves few records.
	DefaultFlushEvery = 5 * time.Second
)

// ErrClosed: the store is closed.
var ErrClosed = errors.New("snapshot store is closed")

// Options say where the snapshots are. FS and Dir are required; Dir is made if it
// does not exist, and is the store's alone: one process at a time has it open. (In
// the ledger's home the lock of the log sees to that.)
type Options struct {
	FS  vfs.FS // nil is the operating system's
	Dir string
	// Shape names what is put in Core and Data. What was written under another one
	// is thrown away by Open.
	Shape uint64
	// MemBytes bounds what waits in memory, DefaultMemBytes if 0.
	MemBytes int
	// FlushEvery bounds how long it waits, DefaultFlushEvery if 0.
	FlushEvery time.Duration
	// Inline writes and merges runs within Put instead of in the background, so
	// that a simulation makes the same calls every time.
	Inline bool
	// Random makes numbers that are not the same twice; nil is crypto/rand. A
	// simulation gives a seeded one. It is called by one goroutine at a time.
	Random func() uint64
}

func (o Options) withDefaults() Options {
	if o.FS == nil {
		o.FS = vfs.OS
	}
	if o.MemBytes <= 0 {
		o.MemBytes = DefaultMemBytes
	}
	if o.FlushEvery <= 0 {
		o.FlushEvery = DefaultFlushEvery
	}
	if o.Random == nil {
		o.Random = randomNumber
	}
	var mu sync.Mutex
	random := o.Random
	o.Random = func() uint64 {
		mu.Lock()
		defer mu.Unlock()
		return random()
	}
	return o
}

func randomNumber() uint64 {
	var b [8]byte
	rand.Read(b[:]) // never fails, see crypto/rand
	return binary.LittleEndian.Uint64(b[:])
}

// NewGeneration is a number for a stream that is folded from its first event, and the
// place of its records. Runs that are there already have none of them and are not
// looked at, so that a run that is damaged is in nobody's way for longer than it takes
// to fold again.
func (s *Store) NewGeneration(stream string) (generation uint64, p Place) {
	generation = s.o.Random()
	p = PlaceOf(stream, generation)
	p.since = s.store.Next()
	return generation, p
}

// Store keeps snapshots. All methods may be called concurrently; the snapshots of
// one stream come from one caller at a time.
type Store struct {
	o     Options
	many  int // entries, manyEntries but in tests
	store *runs.Store
}

// Open finds the intact runs. Runs that are damaged, of another shape, or behind a
// gap are removed; Dropped says which and why. An error means that the directory
// can't be read or written, not that its content is bad.
func Open(o Options) (*Store, error) {
	o = o.withDefaults()
	store, err := runs.Open(runs.Options{
		FS: o.FS, Dir: o.Dir, Form: form, Shape: o.Shape, Filling: max(1, o.Random()),
		MemBytes: o.MemBytes, FlushEvery: o.FlushEvery, Inline: o.Inline,
	})
	if err != nil {
		return nil, fmt.Errorf("open snapshots %s: %w", o.Dir, err)
	}
	return &Store{o: o, many: manyEntries, store: store}, nil
}

// OpenMemory opens a store that lives as long as the process: its files are in
// memory.
func OpenMemory(shape uint64) (*Store, error) {
	return Open(Options{FS: vfs.NewMem(), Dir: "/snapshots", Shape: shape, MemBytes: 1 << 20})
}

// Dropped tells what Open threw away, nil if everything was intact. It costs the
// next use of the streams a longer fold.
func (s *Store) Dropped() []error { return s.store.Dropped() }

// Put keeps a state: the core, and the records that changed since the state's last
// Put (or Load). All of it becomes visible at once. Nothing of it is kept by
// reference.
//
// Put does not wait for the disk. It is refused while too much waits for it (see
// Ready) and after Close; then the state must not be taken to be kept.
func (s *Store) Put(stream string, snap Snapshot, records []Record) error {
	b := NewBatch(stream, snap.Generation, len(records))
	for i := range records {
		b.Add(&records[i])
	}
	return s.PutBatch(stream, snap, b)
}

// PutBatch is Put with records that are in a Batch, which is the store's from then on.
func (s *Store) PutBatch(stream string, snap Snapshot, b *Batch) error {
	b.entries.Add(coreKey(stream), nil, snap.encode(), false)
	if b.entries.Len() < s.many {
		return s.put(stream, b.entries.CopyTo)
	}
	b.entries.Sort(spread)
	return s.done(stream, func() (bool, error) { return s.store.PutBatch(b.entries) })
}

// manyEntries are not put into the table, where everybody would wait for it, but beside
// it as they are.
const manyEntries = 512

// Drop forgets the snapshot of a stream. Its next one must have a new generation. It works
// even if the store is not Ready, or a damaged snapshot would stop its merchant while the disk is slow.
func (s *Store) Drop(stream string) error {
	full, err := s.store.Put(0, func(t *runs.Table) { t.Put(coreKey(stream), nil, true) })
	if err != nil {
		return fmt.Errorf("drop snapshot of %s: %w", stream, err)
	}
	if full {
		s.store.Work()
	}
	return nil
}

func (s *Store) put(stream string, change func(*runs.Table)) error {
	return s.done(stream, func() (bool, error) { return s.store.Put(0, change) })
}

// done puts something in one step, if there is room.
func (s *Store) done(stream string, put func() (full bool, err error)) error {
	full, err := false, s.Ready()
	if err == nil {
		full, err = put()
	}
	if err != nil {
		return fmt.Errorf("save snapshot of %s: %w", stream, err)
	}
	if full {
		s.store.Work()
	}
	return nil
}

// Inline says whether all work is done by callers, in order.
func (s *Store) Inline() bool { return s.o.Inline }

// Ready says whether there is room for more. Who gets no can go on, as long as
// memory has room for all that can't leave it.
func (s *Store) Ready() error {
	if err := s.store.Ready(); err != nil {
		return fmt.Errorf("snapshots: %w", err)
	}
	return nil
}

// Err is why the last flush or merge did not work, nil if it did. Nothing is lost
// by it: snapshots stay in memory, and the next try comes by itself.
func (s *Store) Err() error { return s.store.Err() }

// Flush makes everything durable that was put before.
func (s *Store) Flush() error {
	if err := s.store.Flush(); err != nil {
		return fmt.Errorf("write snapshots: %w", err)
	}
	return nil
}

// Verify reads every block of every run and checks it. It returns how many entries
// there are. Open has checked headers, indexes and filters.
func (s *Store) Verify() (entries int64, err error) {
	if entries, err = s.store.Verify(); err != nil {
		return entries, fmt.Errorf("verify %w", err)
	}
	return entries, nil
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
func (s *Store) Stats() Stats { return Stats(s.store.Stats()) }

// Close writes what is in memory and releases everything. After an error the
// store is closed as well, and the next start folds more events.
func (s *Store) Close() error {
	if err := s.store.Close(); err != nil {
		return fmt.Errorf("close snapshots: %w", err)
	}
	return nil
}
