package display

import (
	"testing"

	"github.com/amends-ledger/amends/internal/policy"
)

// The names of these messages are built from the keys.
func TestMainLimitsHaveTheirMessages(t *testing.T) {
	t.Parallel()
	for _, k := range policy.Keys() {
		if k.Console.Line > 0 && !HasText("limits."+k.Name) {
			t.Errorf("there is no message limits.%s", k.Name)
		}
		if k.Console.CapsPayout && !HasText("team.tighter."+k.Name) {
			t.Errorf("there is no message team.tighter.%s", k.Name)
		}
	}
}
