package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/workflow/todo"
)

func TestEveryKindOfTaskHasATitle(t *testing.T) {
	for _, kind := range todo.Kinds() {
		if !hasText("todo." + kind) {
			t.Errorf("no message describes a task of the kind %s", kind)
		}
	}
}
