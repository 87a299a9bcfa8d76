package finance

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestEnterSendsTheTopUpForm(t *testing.T) {
	t.Parallel()
	const ignoresEnter = `aria-hidden="true" formnovalidate`
	platform := consoletest.NewSite(t).BrowserAs(apitest.Platform)
	topUp := platform.Get(shell.Root + "/wallet?merchant=m1&book=credit")
	topUp.Has(t, `value="credit"`)
	topUp.Lacks(t, ignoresEnter)
	platform.Get(shell.Root+"/wallet?merchant=m1&book=yes").Has(t, ignoresEnter)
}
