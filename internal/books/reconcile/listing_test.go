package reconcile

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestPairableRowsAreNotSummed(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		sale   int64
		credit bankRow
		listed int
	}{
		"its reference":       {20_00, bankRow{9, "充值 top-up-2", 70_00}, 201},
		"its amount":          {20_00, bankRow{9, "充值", 70_00}, 201},
		"less a charge":       {20_00, bankRow{9, "充值 top-up-2", 69_00}, 201},
		"sales of its amount": {70_00, bankRow{9, "充值", 70_00}, 302},
	} {
		s := openShop(t)
		s.give(ledgertest.Platform, march(9), domain.CreditWallet{Money: cny(70_00), Reference: "top-up-2"})
		rows := []bankRow{c.credit}
		for i := range 300 {
			rows = append(rows, bankRow{2, fmt.Sprint("货款", i), c.sale})
		}
		s.upload("bank", 500_00, rows...)
		items := s.bank().Items
		if len(items) != c.listed {
			t.Fatalf("%s: %d items, want %d", name, len(items), c.listed)
		}
		if first := items[0].Text + items[1].Text + items[0].Reference + items[1].Reference; first != c.credit.text+"top-up-2" {
			t.Errorf("%s: the list begins with %+v", name, items[:2])
		}
	}
}
