package display

import (
	"regexp"
	"testing"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// A problem's keys are built from its code, also for codes that no other test provokes.
func TestEveryProblemHasWords(t *testing.T) {
	t.Parallel()
	ofCode := regexp.MustCompile(`^problem\.([A-Z_]+)$`)
	for _, key := range texts.In("en").Names() {
		if ofCode.MatchString(key) && !HasText(key+".detail") {
			t.Errorf("%s has no detail", key)
		}
	}
}
