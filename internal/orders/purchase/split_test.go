package purchase_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestFirstLookupAsksForOrdersThatItMayBeSplitOff(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	s := w.seller("m1")
	compensate := func(o types.OrderPut) {
		s.store(o)
		w.hold(o.OrderNo, 1)
	}
	compensate(order("WHOLE", costing(200)))
	compensate(order("EQUAL"))
	compensate(order("NAMELESS", costing(200), soldTo("")))
	for _, no := range []string{"B1", "B2", "B3", "B4"} {
		compensate(order(no, costing(200), soldTo("bea")))
	}
	s.store(order("UNUSED", costing(200)), order("REFUNDED", costing(200)))
	w.must(w.platform.ObserveRefund(w.ctx, "REFUNDED", types.Refund{Money: yuan(5), Reference: "r1"}))

	for _, c := range []struct {
		name        string
		part        types.OrderPut
		whole       any
		want, calls string
	}{
		{"no split", order("P"), order("WHOLE", costing(200)), "P", "P WHOLE"},
		{"an outage", order("P"), errors.New("no database"), "unavailable", "P WHOLE"},
		{"an invalid response", order("P"), errGarbled, "invalid", "P WHOLE"},
		{"it has a payout", order("EQUAL"), nil, "EQUAL", "EQUAL"},
		{"it has no customer", order("Q", soldTo("")), nil, "Q", "Q"},
		{"many candidates", order("R", soldTo("bea")), nil, "R", "R B4 B3 B2"},
	} {
		s.connect(responses{c.part.OrderNo: c.part, "WHOLE": c.whole})
		facts, err := s.LookUp(w.ctx, "m1", c.part.OrderNo)
		expect(t, c.name, outcome(facts, err), c.want)
		expect(t, c.name+", calls", s.calls(), c.calls)
		if c.want == "invalid" && !strings.Contains(fmt.Sprint(err), "WHOLE") {
			t.Errorf("the error does not name the invalid order: %v", err)
		}
	}
	s.connect(responses{"P": order("P"), "WHOLE": order("WHOLE", costing(200), listing("P"))})
	expect(t, "a split", s.lookUp("P"), "WHOLE+P")
}
