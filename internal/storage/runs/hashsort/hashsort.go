// Package hashsort sorts entries by keys that are hashes, or as good as one. Such keys
// are spread evenly, so that most of an entry's place is known before it is compared
// with any other: one pass puts it near there (a bucket sort), which takes a third of
// the time that comparing takes.
package hashsort

import (
	"math/bits"
	"runtime"
	"slices"
)

const (
	// together is how many entries share a bucket, about.
	together = 4
	// stepAside is how many entries are moved at a time: a tenth of a millisecond of
	// them. Without a step aside, many entries would keep a processor for milliseconds,
	// and with it whoever waits for a payout.
	stepAside = 4096
)

// Sort returns the entries in the order of compare, and leaves those that are given.
// spread is an entry's place between 0 and 2^64: of two entries, the one that compares
// as less has no higher one. Where many share one, it takes as long as slices.SortFunc.
func Sort[E any](entries []E, spread func(*E) uint64, compare func(a, b E) int) []E {
	shift := 64 - bits.Len(uint(len(entries)/together))
	// ends[b+1] counts bucket b, then says where it begins, and at last where it ends.
	ends := make([]int, 1<<(64-shift)+1)
	for i := range entries {
		ends[spread(&entries[i])>>shift+1]++
	}
	for b := 1; b < len(ends); b++ {
		ends[b] += ends[b-1]
	}
	sorted := make([]E, len(entries))
	for i := range entries {
		if i%stepAside == 0 {
			runtime.Gosched()
		}
		at := &ends[spread(&entries[i])>>shift]
		sorted[*at] = entries[i]
		*at++
	}
	begin, moved := 0, 0
	for _, end := range ends[:len(ends)-1] {
		slices.SortFunc(sorted[begin:end], compare)
		if moved += end - begin; moved >= stepAside {
			runtime.Gosched()
			moved = 0
		}
		begin = end
	}
	return sorted
}
