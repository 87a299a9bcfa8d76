package bench

import (
	"context"
	"slices"
	"testing"
)

// Every row of views and exports can be measured, in a folder that is empty
// afterwards. How fast it was is not for a test.
func TestViewRows(t *testing.T) {
	if testing.Short() {
		t.Skip("long: runs a benchmark")
	}
	dir := t.TempDir()
	rep, err := Suite(context.Background(), viewsMeasurements(), Options{Dir: dir, Size: Tiny})
	if err != nil {
		t.Fatal(err)
	}
	var got, want []string
	for _, m := range viewsMeasurements() {
		want = append(want, m.Rows...)
	}
	for _, r := range rep.Rows {
		got = append(got, r.Name)
		checkRow(t, r)
		if r.Ratio == nil {
			t.Errorf("%s is held against nothing", r.Name)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("rows %v, want %v", got, want)
	}
	checkEmpty(t, dir)
}
