package hashsort

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestSort(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct {
		name string
		key  func() uint64
	}{
		{"hashes", r.Uint64},
		{"all the same", func() uint64 { return 7 }},
		{"few", func() uint64 { return r.Uint64N(3) << 62 }},
		{"at the ends", func() uint64 { return -r.Uint64N(2) }},
	} {
		for _, n := range []int{0, 1, 2, 3, 4, 5, 63, 64, 1000, 3 * stepAside} {
			entries := make([][2]uint64, n)
			for i := range entries {
				entries[i] = [2]uint64{c.key(), r.Uint64N(4)}
			}
			compare := func(a, b [2]uint64) int { return cmp.Or(cmp.Compare(a[0], b[0]), cmp.Compare(a[1], b[1])) }
			want := slices.SortedFunc(slices.Values(entries), compare)
			if got := Sort(entries, func(e *[2]uint64) uint64 { return e[0] }, compare); !slices.Equal(got, want) {
				t.Fatalf("%s, %d entries: %v, want %v", c.name, n, got, want)
			}
		}
	}
}

func BenchmarkSort(b *testing.B) {
	const entries = 70_000 // of a snapshot
	all := make([][3]uint64, entries)
	for i := range all {
		all[i][0] = rand.Uint64()
	}
	compare := func(a, b [3]uint64) int { return cmp.Compare(a[0], b[0]) }
	b.Run("buckets", func(b *testing.B) {
		for b.Loop() {
			Sort(slices.Clone(all), func(e *[3]uint64) uint64 { return e[0] }, compare)
		}
	})
	b.Run("comparing", func(b *testing.B) {
		for b.Loop() {
			slices.SortFunc(slices.Clone(all), compare)
		}
	})
}
