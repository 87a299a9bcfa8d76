package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/policy"
)

// Every page has a title, and every key of a policy a name.
func TestTextsNamed(t *testing.T) {
	t.Parallel()
	for _, p := range consoletest.AllPages() {
		if !display.HasText(p.Name + ".title") {
			t.Errorf("page %s has no title", p.Name)
		}
	}
	for _, k := range policy.Keys() {
		if !display.HasText("rule." + k.Name) {
			t.Errorf("key %s of policies has no name", k.Name)
		}
	}
}
