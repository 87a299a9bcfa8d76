package operate

import (
	"testing"

	"github.com/amends-ledger/amends/internal/cli/print/printtest"
)

func TestColumnsHaveHeadings(t *testing.T) {
	printtest.Headings(t, map[string][]any{
		"notices": {noticesFacts{}}, "views": {viewFacts{}}, "rebuilt": {rebuilt{}}, "verified": {verified{}}, "config": {inForce{}},
		"facts": {confirmedFacts{}},
	})
}
