package purchase_test

import (
	"testing"
	"time"
)

func TestRefetch(t *testing.T) {
	t.Parallel()
	w := open(t)
	whole := order("M", listing("P"), shippedAs("JOINT"))
	for name, c := range map[string]struct {
		no          string
		since       time.Time
		response    any
		calls, want string
	}{
		"fetched before":               {"M", today, whole, "M", ""},
		"fetched since":                {"M", yesterday, whole, "", ""},
		"a part":                       {"P", today, whole, "M", ""},
		"not stored":                   {"X", today, nil, "X", ""},
		"an outage may end":            {"M", today, errOutage, "M", "unavailable"},
		"an invalid response is final": {"M", today, errGarbled, "M", ""},
		"an ambiguous number is final": {"JOINT", today, whole, "", ""},
		"an erasure is final":          {"ERASED", today, whole, "", ""},
	} {
		s := w.newSeller(order("OTHER", shippedAs("JOINT")), order("ERASED", soldTo("bea")))
		s.eraseCustomerOf("ERASED")
		s.connect(responses{"M": whole})
		expect(t, name+", first fetch", s.lookUp("M"), "M")
		s.connect(responses{"M": c.response})
		asked, err := s.Refetch(w.ctx, s.merchant, c.no, c.since)
		expect(t, name, kindOf(err), c.want)
		expect(t, name+", calls", s.calls(), c.calls)
		expect(t, name+", asked", asked, c.calls != "")
	}
	if asked, err := w.seller("m1").Refetch(w.ctx, "m1", "o1", today); asked || err != nil {
		t.Errorf("without a source: got %t, %v", asked, err)
	}
}
