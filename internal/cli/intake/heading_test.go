package intake

import (
	"testing"

	"github.com/amends-ledger/amends/internal/cli/print/printtest"
	"github.com/amends-ledger/amends/internal/importer"
)

func TestColumnsHaveHeadings(t *testing.T) {
	printtest.Headings(t, map[string][]any{
		"statements": {statementFacts{}}, "seals": {sealFacts{}}, "lines": {lineResult{}}, "rows": {rowResult{}}, "facts": {importer.OrderResult{}},
	})
}
