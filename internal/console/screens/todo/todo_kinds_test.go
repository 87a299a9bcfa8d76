package todo

import (
	"testing"

	"github.com/amends-ledger/amends/internal/console/display"
)

// A general message would be wrong for some of them.
func TestEveryActionOfToDoSaysWhatItDid(t *testing.T) {
	for _, action := range todoHandler.Actions {
		if !display.HasText("saved.todo." + action) {
			t.Errorf("no message confirms %s", action)
		}
	}
}
