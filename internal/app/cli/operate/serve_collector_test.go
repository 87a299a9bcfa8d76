package operate

import (
	"testing"

	"github.com/amends-ledger/amends/projections"
)

func TestCollectorWaitsForViewsThatWillCatchUp(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name string
		view projections.Status
		want bool
	}{
		{"slow to open", projections.Status{State: projections.Stopped}, true},
		{"rebuilding", projections.Status{State: projections.CatchingUp, Generation: 2, Position: 99}, true},
		{"stuck", projections.Status{State: projections.Stopped, Generation: 2, Position: 99}, false},
		{"current", projections.Status{State: projections.Live, Generation: 2, Position: 100}, false},
	} {
		if got := willCatchUp(tc.view, 100); got != tc.want {
			t.Errorf("%s: %t, want %t", tc.name, got, tc.want)
		}
	}
}
