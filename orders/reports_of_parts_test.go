package orders

import "testing"

func TestUndatedRefundOfAPartIsAsNewAsTheWhole(t *testing.T) {
	copyOfPart := func(refunded int64, version string) message {
		return request("", refunded, version).and(costing(80)).and(underPart)
	}
	updateOfPart := func(refunded int64, version string) message {
		return update("", refunded, version).and(costing(80)).and(underPart)
	}
	whole, refund, stale := update("paid", 0, "5"), copyOfPart(60, ""), copyOfPart(0, "3")
	type all = []message
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent     all
			refunded int64
		}{
			"an older copy":               {all{whole, refund, stale}, 60},
			"a tie":                       {all{whole, refund, copyOfPart(0, "5")}, 60},
			"a newer copy":                {all{whole, refund, stale, copyOfPart(10, "6")}, 10},
			"a newer copy that omits it":  {all{whole, refund, stale, copyOfPart(-1, "6")}, 60},
			"newer than the whole was":    {all{whole, refund, update("paid", 0, "7"), copyOfPart(0, "6")}, 0},
			"after a dated copy":          {all{whole, copyOfPart(10, "1"), refund, stale}, 60},
			"a lower undated one":         {all{whole, refund, copyOfPart(10, ""), stale}, 60},
			"a higher undated one":        {all{whole, refund, copyOfPart(70, ""), stale}, 70},
			"no refund without a date":    {all{whole, refund, update("paid", 0, "7"), copyOfPart(0, ""), copyOfPart(0, "6")}, 0},
			"a higher dated one":          {all{whole, refund, copyOfPart(70, "2"), stale}, 60},
			"only dated copies":           {all{whole, copyOfPart(60, "2"), stale}, 0},
			"an undated whole":            {all{update("paid", 0, ""), refund, stale}, 0},
			"the owner's date":            {all{whole.and(byOwner), refund, stale}, 0},
			"the owner's later upload":    {all{whole, update("paid", 10, "").and(byOwner), refund, stale}, 60},
			"a part with its own date":    {all{whole, updateOfPart(0, "2"), refund, stale.and(func(m *message) { m.patch.Facts.Customer = "" })}, 0},
			"an undated part":             {all{whole, updateOfPart(0, ""), refund, stale}, 60},
			"another customer":            {all{whole, updateOfPart(0, ""), refund, stale, copyOfPart(0, "6").and(ofCustomerY)}, 60},
			"any dated update":            {all{whole, refund, stale, updateOfPart(10, "1")}, 10},
			"an update before its copy":   {all{whole, refund, copyOfPart(30, "3"), updateOfPart(0, "1")}, 30},
			"an update after its copy":    {all{whole, refund, copyOfPart(70, "2"), updateOfPart(0, "3")}, 0},
			"an undated update":           {all{whole, refund, stale, updateOfPart(0, "")}, 60},
			"a copy after an undated one": {all{whole, refund, updateOfPart(0, ""), stale}, 60},
			"an update that omits it":     {all{whole, refund, stale, updateOfPart(-1, "6")}, 60},
			"the owner's update":          {all{whole, refund, stale, updateOfPart(0, "6").and(byOwner)}, 60},
		} {
			part := name + "-1"
			for _, m := range c.sent {
				if m.patch.Facts.ID != "" {
					m.send(t, f, part)
					continue
				}
				m.patch.OtherNumbers = &[]string{part}
				m.send(t, f, name)
			}
			got, _, err := f.Purchases(t.Context(), "m", name)
			succeed(t, err)
			if got[0].Refunded.Minor != c.refunded {
				t.Errorf("%s: refunded %d, want %d", name, got[0].Refunded.Minor, c.refunded)
			}
		}
	})
}
