package pasted

import (
	"slices"
	"testing"
)

func TestShortAndLongNumbersMatch(t *testing.T) {
	for number, want := range map[string][]string{"7": nil, "0": nil, "#7": {"7"}, "007": {"7"}, "#007": {"007", "7"}} {
		if got := ShortNumbers(number); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", number, got, want)
		}
		for _, short := range want {
			if !slices.Contains(LongNumbers(short), number) {
				t.Errorf("%s does not lead to %s", short, number)
			}
		}
		for _, long := range LongNumbers(number) {
			if !slices.Contains(ShortNumbers(long), number) {
				t.Errorf("%s leads to %s", number, long)
			}
		}
	}
}
