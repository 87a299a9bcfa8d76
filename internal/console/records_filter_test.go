package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestChosenStatusIsShown(t *testing.T) {
	t.Parallel()
	b := NewSite(t).BrowserAs(apitest.Owner)
	failed, returned, paid := StateLabel("en", "FAILED")+" ×", StateLabel("en", "RETURNED")+" ×", StateLabel("en", "PAID")+" ×"
	b.Get(Root+"/records?status=FAILED").Has(t, failed)
	b.Get(Root+"/records?status=FAILED&status=RETURNED").Has(t, failed, returned, `href="/console/records?status=RETURNED"`)
	b.Get(Root+"/records?status=PAID&unpaid=yes").Has(t, paid)
	b.Get(Root+"/records?status=PAID").Lacks(t, paid) // its tab is marked
}
