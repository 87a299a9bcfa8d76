package display

import (
	"testing"

	"github.com/amends-ledger/amends/internal/payout/todo"
)

func TestEveryKindOfTaskHasATitle(t *testing.T) {
	for _, kind := range todo.Kinds() {
		if !HasText("todo." + kind) {
			t.Errorf("no message describes a task of the kind %s", kind)
		}
	}
}
