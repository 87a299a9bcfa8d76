package console

import (
	"path"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Pages are parsed on first use, so New does not report a mistake in one.
func TestEveryTemplateParses(t *testing.T) {
	t.Parallel()
	screens := consoletest.NewSiteWith(t, nil, nil).Consoles[0].Templates
	if len(screens) == 0 {
		t.Fatal("no templates")
	}
	for name, screen := range screens {
		if path.Dir(name) != string(explain.English) { // the other languages have the same files
			continue
		}
		if _, err := screen(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
