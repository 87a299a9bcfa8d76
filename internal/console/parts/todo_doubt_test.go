package parts

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestOneNamesakeIsNoDoubt(t *testing.T) {
	t.Parallel()
	for namesakes, want := range []bool{false, false, true} {
		if got := (TaskRow{Task: types.Task{SameHolder: namesakes}}).mayPayStranger(); got != want {
			t.Errorf("%d other customers have an account holder of this name: %t", namesakes, got)
		}
	}
}
