package audit

import (
	"context"
	"fmt"
	"sort"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/eventstore"
)

// Included proves that an event is in a tree: see tlog.CheckRecord.
type Included struct {
	Index int64 // of the event in the global order, from 0
	Proof tlog.RecordProof
}

// ProveEvents proves that the events at some positions are in the tree of the first size
// leaves. Blocks of events that it hashes again are hashed once for all of them. The work
// grows with the number of positions, and with the logarithm of the log.
func (t *Tree) ProveEvents(ctx context.Context, size int64, positions []eventstore.Position) ([]Included, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.has(size); err != nil {
		return nil, err
	}
	blocks := map[int64][]record{}
	nodes := map[int64]tlog.Hash{}
	reader := t.remembering(ctx, blocks, nodes)
	all := make([]Included, len(positions))
	for i, at := range positions {
		index, err := t.indexOf(ctx, at, blocks)
		if err == nil && index >= size {
			err = fmt.Errorf("event %d is not covered by the checkpoint of %d events", index, size)
		}
		if err == nil {
			all[i].Index = index
			all[i].Proof, err = tlog.ProveRecord(size, index, reader)
		}
		if err != nil {
			return nil, fmt.Errorf("prove the event at position %d: %w", at, err)
		}
	}
	return all, nil
}

// remembering is reader with memory for all that it was asked for.
func (t *Tree) remembering(ctx context.Context, blocks map[int64][]record, nodes map[int64]tlog.Hash) tlog.HashReader {
	return tlog.HashReaderFunc(func(indexes []int64) ([]tlog.Hash, error) {
		all := make([]tlog.Hash, len(indexes))
		for i, index := range indexes {
			h, known := nodes[index]
			if !known {
				height, n := tlog.SplitStoredHashIndex(index)
				r, err := t.node(ctx, height, n, blocks)
				if err != nil {
					return nil, err
				}
				h = r.hash
				nodes[index] = h
			}
			all[i] = h
		}
		return all, nil
	})
}

// indexOf is the index of the leaf at a position. It needs t.mu.
func (t *Tree) indexOf(ctx context.Context, at eventstore.Position, blocks map[int64][]record) (int64, error) {
	block, err := t.blockOf(at)
	if err != nil {
		return 0, err
	}
	leaves := blocks[block]
	if leaves == nil {
		if block<<blockBits >= t.size() {
			return 0, fmt.Errorf("the Merkle tree ends at position %d", t.position)
		}
		if leaves, err = t.leaves(ctx, block); err != nil {
			return 0, err
		}
		blocks[block] = leaves
	}
	i := sort.Search(len(leaves), func(i int) bool { return leaves[i].position >= at })
	if i == len(leaves) || leaves[i].position != at {
		return 0, fmt.Errorf("there is no event at position %d", at)
	}
	return block<<blockBits + int64(i), nil
}

// blockOf is the first block of leaves that does not end before a position. It needs t.mu.
func (t *Tree) blockOf(at eventstore.Position) (int64, error) {
	var failed error
	block := sort.Search(int(t.levels[0].count()), func(i int) bool {
		r, err := t.levels[0].read(int64(i), 1)
		if err != nil {
			failed = err
			return true
		}
		return r[0].position >= at
	})
	return int64(block), failed
}

// SizeTo is how many events there are up to the one at a position.
func (t *Tree) SizeTo(ctx context.Context, at eventstore.Position) (int64, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	index, err := t.indexOf(ctx, at, map[int64][]record{})
	return index + 1, err
}
