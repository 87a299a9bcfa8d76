package keyindex

import (
	"errors"
	"fmt"
	"sync"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/runs"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// DefaultMemEntries is how many new keys wait in memory before they are
// written as a run: 7 MB, and at most this many commands to read again from
// the log after a crash, well under a second.
const DefaultMemEntries = 1 << 17

// ErrClosed: the index is closed.
var ErrClosed = errors.New("key index is closed")

// Entry says that the first event of the command ID has this revision in its
// stream.
type Entry struct {
	ID       uuid.UUID
	Revision int64
}

// Options say where the index lives. FS and Dir are required; Dir is made if it
// does not exist, and is the index's alone.
type Options struct {
	FS  vfs.FS // nil is the operating system's
	Dir string
	// MemEntries bounds the keys in memory, DefaultMemEntries if 0.
	MemEntries int
	// Inline writes and merges runs within End and Add instead of in the
	// background, so that a simulation makes the same calls every time.
	Inline bool
}

// Index maps command ids to revisions. All methods may be called concurrently,
// but for Add and Reset, which belong to the start.
type Index struct {
	o     Options
	store *runs.Store

	mu    sync.Mutex // held while entries are put, so that the store never covers too much
	marks watermark
}

// Open reads and verifies every run. Runs that are damaged, or that lie behind a
// gap, are removed, and Position is where the intact ones end: 0 in the worst
// case. Dropped says what was removed and why. An error means that the directory
// can't be read or written, not that its content is bad.
func Open(o Options) (*Index, error) {
	if o.FS == nil {
		o.FS = vfs.OS
	}
	if o.MemEntries <= 0 {
		o.MemEntries = DefaultMemEntries
	}
	store, err := runs.Open(runs.Options{FS: o.FS, Dir: o.Dir, Form: form, MemBytes: o.MemEntries * runs.BytesOf(revisionSize), Inline: o.Inline})
	if err != nil {
		return nil, fmt.Errorf("open key index %s: %w", o.Dir, err)
	}
	x := &Index{o: o, store: store}
	x.marks.highest = x.Position()
	return x, nil
}

// Dropped tells what Open threw away, nil if everything was intact. The ledger
// reads the log again from Position, so it costs time only.
func (x *Index) Dropped() []error { return x.store.Dropped() }

// Get looks a command up: rev is the revision of its first event. An error means
// that the answer is not known, never that the id is new.
func (x *Index) Get(id uuid.UUID) (rev int64, ok bool, err error) {
	var room [revisionSize]byte
	value, ok, err := x.store.Get(keyOf(id[:]), 0, room[:])
	if err != nil {
		return 0, false, fmt.Errorf("look up %s: %w", id, err)
	}
	if !ok {
		return 0, false, nil
	}
	return revision(value), true, nil
}

// Each calls visit with every key that is in a run, once, in order of id. Keys that
// are still in memory are not among them; see Position. An error of visit ends it.
func (x *Index) Each(visit func(Entry) error) error {
	return x.store.Each(func(e *runs.Entry) error { return visit(Entry{idOf(&e.Key), revision(e.Value)}) })
}

// Position says how far the index is durable: the keys of all events at or below
// are in runs. After a restart the ledger reads the log from there.
func (x *Index) Position() eventstore.Position { return eventstore.Position(x.store.Through()) }

// Err is why the last flush or merge did not work, nil if it did. Nothing is lost
// by it: keys stay in memory, and the next try comes by itself. It tells of damage too,
// which the next Open mends.
func (x *Index) Err() error { return x.store.Err() }

// Ready says whether new commands should be taken. It is nil until memory holds
// several times MemEntries keys that could not be written; what must be recorded all
// the same (the outcome of a payout that a rail already has) may go on.
func (x *Index) Ready() error {
	err := x.store.Ready()
	if err == nil {
		return nil
	}
	if x.o.Inline {
		_ = x.store.Flush() // no background tries again; the outcome is in Err
		return x.Err()
	}
	return fmt.Errorf("key index: %w", err)
}

// Flush writes all keys in memory as a run and moves Position.
func (x *Index) Flush() error {
	if err := x.store.Flush(); err != nil {
		return fmt.Errorf("flush key index: %w", err)
	}
	return nil
}

// Stats are figures for operators.
type Stats struct {
	Keys        int64 // counted once per run that has them
	Runs        int
	MemoryBytes int64 // filters, sparse indexes and what waits to be written
	DiskBytes   int64
}

// Stats describes the index as it is now.
func (x *Index) Stats() Stats {
	s := x.store.Stats()
	return Stats{Keys: s.Entries, Runs: s.Runs, MemoryBytes: s.MemoryBytes, DiskBytes: s.DiskBytes}
}

// Reset forgets everything: Position is 0 afterwards. The ledger calls it at the
// start when the log ends before Position, because an older copy of it was
// restored.
func (x *Index) Reset() error {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.marks = watermark{}
	if err := x.store.Reset(); err != nil {
		return fmt.Errorf("reset key index: %w", err)
	}
	return nil
}

// Close writes what is in memory, so that the next start has nothing to read
// again, and releases everything. After an error the index is closed as well,
// and the next start reads more of the log.
func (x *Index) Close() error {
	if err := x.store.Close(); err != nil {
		return fmt.Errorf("close key index: %w", err)
	}
	return nil
}
