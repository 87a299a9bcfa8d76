package audit

import (
	"context"
	"fmt"
	"slices"
	"sort"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/eventstore"
)

// Root is the hash of the tree of the first size leaves.
func (t *Tree) Root(ctx context.Context, size int64) (tlog.Hash, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.has(size); err != nil {
		return tlog.Hash{}, err
	}
	root, err := tlog.TreeHash(size, t.reader(ctx))
	if err != nil {
		return root, fmt.Errorf("root of the first %d events: %w", size, err)
	}
	return root, nil
}

// ProveRecord proves that leaf index is in the tree of the first size leaves; see
// tlog.CheckRecord.
func (t *Tree) ProveRecord(ctx context.Context, size, index int64) (tlog.RecordProof, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.has(size); err != nil {
		return nil, err
	}
	p, err := tlog.ProveRecord(size, index, t.reader(ctx))
	if err != nil {
		return nil, fmt.Errorf("prove event %d of %d: %w", index, size, err)
	}
	return p, nil
}

// ProveTree proves that the tree of the first size leaves begins with that of the
// first old ones; see tlog.CheckTree. Old is at least 1.
func (t *Tree) ProveTree(ctx context.Context, size, old int64) (tlog.TreeProof, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.has(size); err != nil {
		return nil, err
	}
	p, err := tlog.ProveTree(size, old, t.reader(ctx))
	if err != nil {
		return nil, fmt.Errorf("prove that %d events extend %d: %w", size, old, err)
	}
	return p, nil
}

// Leaf is the hash of leaf index and the position of its event.
func (t *Tree) Leaf(ctx context.Context, index int64) (tlog.Hash, eventstore.Position, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if index < 0 || index >= t.size() {
		return tlog.Hash{}, 0, fmt.Errorf("event %d: the Merkle tree has %d", index, t.size())
	}
	leaves, err := t.leaves(ctx, index>>blockBits)
	if err != nil {
		return tlog.Hash{}, 0, err
	}
	at := leaves[index&(blockLeaves-1)]
	return at.hash, at.position, nil
}

func (t *Tree) has(size int64) error {
	if size < 0 || size > t.size() {
		return fmt.Errorf("the first %d events: the Merkle tree has %d", size, t.size())
	}
	return nil
}

// reader gives tlog the hashes it asks for. It hashes a block of leaves again at
// most once.
func (t *Tree) reader(ctx context.Context) tlog.HashReader {
	blocks := map[int64][]record{}
	return tlog.HashReaderFunc(func(indexes []int64) ([]tlog.Hash, error) {
		all := make([]tlog.Hash, len(indexes))
		for i, index := range indexes {
			height, n := tlog.SplitStoredHashIndex(index)
			r, err := t.node(ctx, height, n, blocks)
			if err != nil {
				return nil, err
			}
			all[i] = r.hash
		}
		return all, nil
	})
}

// node is the root of the n-th full subtree of a height.
func (t *Tree) node(ctx context.Context, height int, n int64, blocks map[int64][]record) (record, error) {
	if k := min(height/blockBits, keptLevels); k > 0 {
		above := height - k*blockBits
		return t.levels[k-1].root(n<<above, 1<<above)
	}
	first := n << height
	at := first & (blockLeaves - 1)
	if first>>blockBits == t.levels[0].count() { // the block that is not full is in memory
		return record{hash: fold(slices.Clone(t.partial[at : at+1<<height]))}, nil
	}
	leaves := blocks[first>>blockBits]
	if leaves == nil {
		var err error
		if leaves, err = t.leaves(ctx, first>>blockBits); err != nil {
			return record{}, err
		}
		blocks[first>>blockBits] = leaves
	}
	hashes := make([]tlog.Hash, 1<<height)
	for i := range hashes {
		hashes[i] = leaves[at+int64(i)].hash
	}
	return record{hash: fold(hashes)}, nil
}

// leaves hashes a block of events again, and compares it with the record.
func (t *Tree) leaves(ctx context.Context, block int64) ([]record, error) {
	var after eventstore.Position
	if block > 0 {
		before, err := t.levels[0].read(block-1, 1)
		if err != nil {
			return nil, err
		}
		after = before[0].position
	}
	want := min(blockLeaves, t.size()-block<<blockBits)
	all := make([]record, 0, want)
	for e, err := range t.store.ReadAll(ctx, after, eventstore.Filter{}, int(want)) {
		if err != nil {
			return nil, fmt.Errorf("rehash events after position %d: %w", after, err)
		}
		all = append(all, record{t.hasher.hash(&e), e.Position})
	}
	if int64(len(all)) != want {
		return nil, fmt.Errorf("rehash events after position %d: found %d, expected %d: %w", after, len(all), want, ErrTree)
	}
	hashes := make([]tlog.Hash, len(all))
	for i := range all {
		hashes[i] = all[i].hash
	}
	if want < blockLeaves {
		for i, h := range t.partial {
			if hashes[i] != h {
				return nil, fmt.Errorf("event at position %d: %w", all[i].position, ErrTree)
			}
		}
		return all, nil
	}
	kept, err := t.levels[0].read(block, 1)
	if err != nil {
		return nil, err
	}
	if fold(hashes) != kept[0].hash {
		return nil, fmt.Errorf("events after position %d: %w", after, ErrTree)
	}
	return all, nil
}

// sizeAt is how many leaves lie at or before a position. The caller does not hold t.mu.
func (t *Tree) sizeAt(ctx context.Context, at eventstore.Position) (int64, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	full := t.levels[0].count()
	var failed error
	block := int64(sort.Search(int(full), func(i int) bool {
		r, err := t.levels[0].read(int64(i), 1)
		if err != nil {
			failed = err
			return true
		}
		return r[0].position > at
	}))
	if failed != nil {
		return 0, failed
	}
	size := block << blockBits
	if size == t.size() {
		return size, nil
	}
	leaves, err := t.leaves(ctx, block)
	if err != nil {
		return 0, err
	}
	for _, l := range leaves {
		if l.position <= at {
			size++
		}
	}
	return size, nil
}

// Matches is a *Mismatch if the tree is not of a log that c covers a beginning of.
func (t *Tree) Matches(ctx context.Context, c Checkpoint) error {
	if n := t.Size(); n < c.Size {
		return &Mismatch{Checkpoint: c, Events: n}
	}
	root, err := t.Root(ctx, c.Size)
	if err != nil {
		return err
	}
	if root != c.Root {
		return &Mismatch{Checkpoint: c, Events: t.Size(), Root: root}
	}
	return nil
}
