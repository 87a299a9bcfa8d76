package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestChosenStatusIsShown(t *testing.T) {
	t.Parallel()
	b := newSite(t).as(apitest.Owner)
	failed, returned, paid := stateLabel("en", "FAILED")+" ×", stateLabel("en", "RETURNED")+" ×", stateLabel("en", "PAID")+" ×"
	b.get(Root+"/records?status=FAILED").has(t, failed)
	b.get(Root+"/records?status=FAILED&status=RETURNED").has(t, failed, returned, `href="/console/records?status=RETURNED"`)
	b.get(Root+"/records?status=PAID&unpaid=yes").has(t, paid)
	b.get(Root+"/records?status=PAID").lacks(t, paid) // its tab is marked
}
