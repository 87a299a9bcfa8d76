package orders

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestPurchaseCountsOnceInSales(t *testing.T) {
	from := time.Date(2010, 12, 1, 0, 0, 0, 0, time.UTC)
	onBothEngines(t, func(n numbered) {
		want := map[string][2]int64{}
		store := func(merchant, staff string, counts bool, p Patch) {
			p.Item = p.Facts.ID
			n.must(n.MergeFrom(n.Context(), merchant, Origin{Staff: staff}, p))
			if counts {
				want[p.Item] = [2]int64{1, 0}
			}
		}
		store("a", "", false, listing("j1", "ann"))
		store("a", "", false, listing("заказ2", "ann"))
		store("a", "", false, listing("单3", "ann", "J4"))
		store("a", "", false, listing("J4", "ann"))
		store("", "", false, listing("shared", "ann"))
		store("a", "", true, listing("of another customer", "bob"))
		store("a", "", true, listing("J0", "ann", "j1", "заказ2", "单3", "shared", "of another customer"))

		store("a", "", true, listing("X", "ann", "Y"))
		store("a", "", true, listing("Y", "ann", "X"))

		store("a", "", true, listing("parcel", "ann"))
		shipped := listing("shipped", "ann")
		shipped.TrackingNumbers = &[]string{"parcel"}
		store("a", "", true, shipped)

		store("a", "", true, listing("platform's", "ann"))
		store("a", "boss", true, listing("staff's", "ann", "platform's"))
		store("b", "", false, listing("elsewhere", "ann", "parcel"))

		earlier := listing("last month", "ann", "split later")
		earlier.Facts.PlacedAt = from.AddDate(0, -1, 0)
		store("a", "", false, earlier)
		store("a", "", false, listing("split later", "ann"))

		for _, days := range []int{1, 365} {
			to := from.AddDate(0, 0, days)
			if diff := cmp.Diff(want, sums(n.T, n.SalesByItem, from, to)); diff != "" {
				n.Errorf("by item:\n%s", diff)
			}
			count := int64(len(want))
			for _, read := range []salesReader{n.Sales, n.SalesByDay} {
				if diff := cmp.Diff(map[string][2]int64{"2010-12-01": {count, count * 50_00}}, sums(n.T, read, from, to)); diff != "" {
					n.Errorf("by day:\n%s", diff)
				}
			}
		}
	})
}
