package console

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

// A general message would be wrong for some of them.
func TestEveryActionOfToDoSaysWhatItDid(t *testing.T) {
	for _, action := range todoHandler.Actions {
		if !HasText("saved.todo." + action) {
			t.Errorf("no message confirms %s", action)
		}
	}
}
