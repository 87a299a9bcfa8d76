package story

import (
	"testing"

	"github.com/amends-ledger/amends/internal/cli/print/printtest"
)

func TestColumnsHaveHeadings(t *testing.T) {
	printtest.Headings(t, map[string][]any{
		"payouts": {Record{}}, "": {step{}},
	})
}
