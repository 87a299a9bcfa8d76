package purchase_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

// linkedOrders has a number of each kind. LONE is an order, and by coincidence a parcel of another.
func linkedOrders() puts {
	return puts{
		order("MAIN", listing("PART", "LISTED"), shippedAs("PARCEL", "JOINT")),
		order("PART"),
		order("OTHER", soldTo("bea"), shippedAs("JOINT", "LONE")),
		order("LONE", soldTo("cai")),
	}
}

func TestWhatEachKindOfNumberFinds(t *testing.T) {
	t.Parallel()
	w := open(t)
	type finds struct{ lookUp, ofPayout, counting, withParts string }
	s := w.newSeller(linkedOrders()...)
	find := func(no string) finds {
		parts, err := s.WithParts(w.ctx, s.merchant, []string{no})
		w.check(err)
		return finds{s.lookUp(no), outcome(s.OfPayout(w.ctx, s.merchant, no)), outcome(s.Counting(w.ctx, s.merchant, no), nil), strings.Join(parts, " ")}
	}
	for no, want := range map[string]finds{
		"MAIN":    {"MAIN+PART", "MAIN+PART", "MAIN", "LISTED MAIN PART"},
		"PART":    {"MAIN+PART", "PART+MAIN", "MAIN", "LISTED MAIN PART"},
		"LISTED":  {"MAIN+PART", "LISTED+MAIN+PART", "MAIN", "LISTED MAIN PART"},
		"PARCEL":  {"MAIN+PART", "PARCEL+MAIN+PART", "", "LISTED MAIN PARCEL PART"},
		"JOINT":   {"ambiguous", "", "", "JOINT LISTED MAIN PART"},
		"LONE":    {"LONE", "LONE", "LONE", "LONE"},
		"UNKNOWN": {"", "", "", "UNKNOWN"},
	} {
		expect(t, no, find(no), want)
	}
}

func TestUnderItsOwnNumberAnOrderGetsNoParts(t *testing.T) {
	t.Parallel()
	expect(t, "parts", purchase.Under("A", &domain.OrderFacts{ID: "A"}).Parts, nil)
	expect(t, "no order", purchase.Under("A", nil), nil)
}

func TestFactsNameEachUsedPartOnce(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.seller("m1")
	for _, no := range []string{"MAIN", "PART", "USED"} {
		w.must(w.platform.ObserveRefund(w.ctx, no, types.Refund{Money: yuan(5), Reference: no}))
	}
	s.store(linkedOrders()...)
	for _, listed := range [][]string{{"USED"}, {"MAIN", "PART", "USED", "USED", "UNUSED"}} {
		known, parts, err := s.Stated(w.ctx, "m1", "MAIN", listed)
		w.check(err)
		expect(t, fmt.Sprint("parts with ", listed), strings.Join(domain.Each(parts), " "), "PART USED")
		expect(t, "refund that the orders state", known.Refunded.Minor, 0)
	}
}
