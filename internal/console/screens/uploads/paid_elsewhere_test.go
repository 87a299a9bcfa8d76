package uploads

import "testing"

func TestRangesOfRows(t *testing.T) {
	t.Parallel()
	ranges := rangesOf([]int{0, 1, 2, 5, 7, 8})
	chosen, got := inRanges(ranges+" 8-999 x", 10), ""
	for i := range 10 {
		got += map[bool]string{true: "x", false: "."}[chosen(i)]
	}
	if ranges != "0-2 5-5 7-8" || got != "xxx..x.xxx" {
		t.Errorf("%s chooses %s", ranges, got)
	}
}
