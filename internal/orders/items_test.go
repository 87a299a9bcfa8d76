package orders

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func TestSortedIndexes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		numbers := rapid.SliceOf(rapid.StringMatching(`(2025)?(00000000)?[\x0001单]{0,4}`)).Draw(t, "numbers")
		var got []string
		for _, i := range sortedIndexes(numbers) {
			got = append(got, numbers[i])
		}
		if want := slices.Sorted(slices.Values(numbers)); !slices.Equal(got, want) {
			t.Fatalf("got %q, want %q", got, want)
		}
	})
}
