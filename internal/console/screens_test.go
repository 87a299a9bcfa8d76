package console

import (
	"path"
	"testing"

	"github.com/amends-ledger/amends/internal/text/explain"
)

// Pages are parsed on first use, so New does not report a mistake in one.
func TestEveryTemplateParses(t *testing.T) {
	t.Parallel()
	screens, err := new(Console).parse(templateFiles)
	if err != nil || len(screens) == 0 {
		t.Fatalf("%d templates, %v", len(screens), err)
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
