package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestEnterSendsTheTopUpForm(t *testing.T) {
	t.Parallel()
	const ignoresEnter = `aria-hidden="true" formnovalidate`
	platform := NewSite(t).BrowserAs(apitest.Platform)
	topUp := platform.Get(Root + "/wallet?merchant=m1&book=credit")
	topUp.Has(t, `value="credit"`)
	topUp.Lacks(t, ignoresEnter)
	platform.Get(Root+"/wallet?merchant=m1&book=yes").Has(t, ignoresEnter)
}
