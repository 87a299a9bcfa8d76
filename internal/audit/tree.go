package audit

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const (
	// blockBits is how many levels of the tree lie between two that are kept: a
	// block of 256 events is hashed again in a tenth of a millisecond.
	blockBits   = 8
	blockLeaves = 1 << blockBits
	// keptLevels of records: the last has one for each 2³² events.
	keptLevels = 4
	// writeAhead is how many records wait in memory before they are written: those
	// of a million events.
	writeAhead = 4096
)

// ErrTree says that the kept part of the tree is not what the log gives. It is
// derived: without its files it is made again.
var ErrTree = errors.New("the Merkle tree does not match the log")

// Tree is the Merkle tree over the events of a store, as far as it was extended.
// Its methods may be called concurrently.
type Tree struct {
	store eventstore.Store

	mu       sync.Mutex
	levels   [keptLevels]*level
	partial  []tlog.Hash // leaves behind the last full block
	position eventstore.Position
	hasher   leafHasher
}

// NewTree is an empty tree in memory.
func NewTree(store eventstore.Store) *Tree {
	t := &Tree{store: store, partial: make([]tlog.Hash, 0, blockLeaves)}
	for k := range t.levels {
		t.levels[k] = &level{name: levelName(k)}
	}
	return t
}

// OpenTree opens the tree in dir, or begins one. Of what is there the first size
// leaves are believed, or fewer if fewer are kept.
func OpenTree(fsys vfs.FS, dir string, store eventstore.Store, size int64) (*Tree, error) {
	t := &Tree{store: store, partial: make([]tlog.Hash, 0, blockLeaves)}
	if err := fsys.MkdirAll(dir); err != nil {
		return nil, fmt.Errorf("open Merkle tree: %w", err)
	}
	for k := range t.levels {
		l, err := openLevel(fsys, dir, k)
		if err != nil {
			return nil, errors.Join(fmt.Errorf("open Merkle tree: %w", err), t.Close())
		}
		t.levels[k] = l
	}
	if err := t.believe(size); err != nil {
		return nil, errors.Join(fmt.Errorf("open Merkle tree: %w", err), t.Close())
	}
	return t, nil
}

// believe cuts all levels to what the first size leaves need, and makes records
// again that an upper level lacks.
func (t *Tree) believe(size int64) error {
	below := size
	for k, l := range t.levels {
		l.cut(min(l.count(), below>>blockBits))
		if k == 0 {
			below = l.count()
			continue
		}
		for l.count() < below>>blockBits {
			r, err := t.levels[k-1].root(l.count()<<blockBits, blockLeaves)
			if err != nil {
				return err
			}
			l.add(r)
		}
		below = l.count()
	}
	t.partial, t.position = t.partial[:0], 0
	if n := t.levels[0].count(); n > 0 {
		last, err := t.levels[0].read(n-1, 1)
		if err != nil {
			return err
		}
		t.position = last[0].position
	}
	return nil
}

// Size is how many leaves the tree has.
func (t *Tree) Size() int64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.size()
}

func (t *Tree) size() int64 { return t.levels[0].count()<<blockBits + int64(len(t.partial)) }

// Position is that of the last leaf, 0 for none.
func (t *Tree) Position() eventstore.Position {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.position
}

// Add makes e the next leaf. Events must come in the store's order.
func (t *Tree) Add(e *eventstore.Recorded) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.add(e)
}

func (t *Tree) add(e *eventstore.Recorded) error {
	t.partial = append(t.partial, t.hasher.hash(e))
	t.position = e.Position
	if len(t.partial) < blockLeaves {
		return nil
	}
	r := record{fold(t.partial), e.Position}
	t.partial = t.partial[:0]
	for k, l := range t.levels {
		l.add(r)
		if len(l.fresh) >= writeAhead {
			if err := l.write(); err != nil {
				return err
			}
		}
		n := l.count()
		if n%blockLeaves != 0 {
			return nil
		}
		if k == len(t.levels)-1 {
			break
		}
		var err error
		if r, err = l.root(n-blockLeaves, blockLeaves); err != nil {
			return err
		}
	}
	return nil
}

// Extend adds the events of the store behind the last leaf, until the tree has
// size leaves or the store, as of the call, no more events; a negative size is no
// bound. When ctx ends first, what was added stays.
func (t *Tree) Extend(ctx context.Context, size int64) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	limit := 0
	if size >= 0 {
		if limit = int(size - t.size()); limit <= 0 {
			return nil
		}
	}
	for e, err := range t.store.ReadAll(ctx, t.position, eventstore.Filter{}, limit) {
		if err == nil {
			err = t.add(&e)
		}
		if err != nil {
			return fmt.Errorf("extend Merkle tree after position %d: %w", t.position, err)
		}
	}
	return nil
}

// Sync makes the kept part durable.
func (t *Tree) Sync() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, l := range t.levels {
		if err := l.sync(); err != nil {
			return err
		}
	}
	return nil
}

// Reset empties the tree, which is then hashed again from the first event on.
func (t *Tree) Reset() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.believe(0); err != nil {
		panic("audit: an empty tree reads nothing: " + err.Error())
	}
}

// Close closes the files. It writes nothing: see Sync.
func (t *Tree) Close() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	var all error
	for _, l := range t.levels {
		if l != nil {
			all = errors.Join(all, l.close())
		}
	}
	return all
}

// CompareKept compares the part of the tree that is kept in dir with one that is
// hashed from the log, and changes nothing. differs says where they do, "" for
// nowhere; kept is how many records there are. Records behind what the log has full
// blocks for can't be right; that some are missing is no difference.
func CompareKept(fsys vfs.FS, dir string, t *Tree) (differs string, kept int64, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for k := range t.levels {
		l, err := openLevel(fsys, dir, k)
		if err != nil {
			return "", kept, fmt.Errorf("compare Merkle tree: %w", err)
		}
		where, err := l.differs(t.levels[k])
		kept += l.count()
		if err = errors.Join(err, l.close()); err != nil {
			return "", kept, fmt.Errorf("compare Merkle tree: %w", err)
		}
		if where >= 0 {
			return fmt.Sprintf("%s, byte %d: the record does not match the log", levelName(k), where*recordBytes), kept, nil
		}
	}
	return "", kept, nil
}
