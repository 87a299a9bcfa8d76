package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestEnterSendsTheTopUpForm(t *testing.T) {
	t.Parallel()
	const ignoresEnter = `aria-hidden="true" formnovalidate`
	platform := newSite(t).as(apitest.Platform)
	topUp := platform.get(Root + "/wallet?merchant=m1&book=credit")
	topUp.has(t, `value="credit"`)
	topUp.lacks(t, ignoresEnter)
	platform.get(Root+"/wallet?merchant=m1&book=yes").has(t, ignoresEnter)
}
