package purchase_test

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestFetchedOrderKeepsItsStoredSpelling(t *testing.T) {
	t.Parallel()
	w := open(t)
	nameless := soldTo("")
	for name, c := range map[string]struct {
		stored  puts
		fetched types.OrderPut
		want    string
	}{
		"a leading #":               {puts{order("#1001")}, order("1001"), "#1001"},
		"leading zeros":             {puts{order("001001")}, order("1001"), "001001"},
		"another case":              {puts{order("Ab-1001")}, order("AB-1001"), "Ab-1001"},
		"another time":              {puts{order("#1001")}, order("1001", secondsLater), "#1001"},
		"another customer":          {puts{order("#1001")}, order("1001", soldTo("bea")), "1001"},
		"another number":            {puts{order("1002")}, order("1001"), "1001"},
		"no customer":               {puts{order("#1001", nameless)}, order("1001", nameless), "#1001"},
		"no customer, another time": {puts{order("#1001", nameless)}, order("1001", nameless, secondsLater), "1001"},
		"both are stored":           {puts{order("#1001"), order("1001")}, order("1001"), "1001+#1001"},
		"one lists the other":       {puts{order("#1001"), order("1001")}, order("1001", listing("#1001")), "1001+#1001"},
	} {
		s := w.newSeller(c.stored...)
		s.connect(responses{c.fetched.OrderNo: c.fetched})
		expect(t, name, s.lookUp(c.fetched.OrderNo), c.want)
	}
	expect(t, "orders that were not fetched", w.newSeller(order("#1001"), order("1001")).lookUp("1001"), "1001")
}
