package records

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestChosenStatusIsShown(t *testing.T) {
	t.Parallel()
	b := consoletest.NewSite(t).BrowserAs(apitest.Owner)
	failed, returned, paid := display.StateLabel("en", "FAILED")+" ×", display.StateLabel("en", "RETURNED")+" ×", display.StateLabel("en", "PAID")+" ×"
	b.Get(shell.Root+"/records?status=FAILED").Has(t, failed)
	b.Get(shell.Root+"/records?status=FAILED&status=RETURNED").Has(t, failed, returned, `href="/console/records?status=RETURNED"`)
	b.Get(shell.Root+"/records?status=PAID&unpaid=yes").Has(t, paid)
	b.Get(shell.Root+"/records?status=PAID").Lacks(t, paid) // its tab is marked
}
