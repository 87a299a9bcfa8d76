package purchase_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestPurchaseNumbersByMerchant(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.seller("m1")
	s.store(append(linkedOrders(), order("#1002"), order("#1003"), order("1003"))...)
	w.seller("m2").store(order("PART"))
	w.seller("").store(order("SHARED", listing("PIECE")), order("PIECE"))
	for _, c := range []struct{ merchant, typed, want string }{
		{"m1", "PART", "map[m1:[MAIN PART LISTED]]"},
		{"m1", "1002", "map[m1:[#1002]]"},
		{"m1", "#1003", "map[m1:[#1003]]"},
		{"m1", "UNKNOWN", "map[]"},
		{"", "PART", "map[m1:[MAIN PART LISTED] m2:[PART]]"},
		{"", "PIECE", "map[:[SHARED PIECE]]"},
	} {
		got, err := s.PurchaseNumbers(w.ctx, c.merchant, c.typed)
		w.check(err)
		expect(t, c.typed+" at "+c.merchant, fmt.Sprint(got), c.want)
	}
	expect(t, "a shared purchase", w.seller("").lookUp("PIECE"), "SHARED+PIECE")
}

func TestOnlyItsOwnNumberFitsTheOrderOfAnErasedCustomer(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.newSeller(linkedOrders()...)
	alsoFits := func() string {
		others, err := s.AlsoFits(w.ctx, s.merchant, "#LONE", "LONE")
		w.check(err)
		return strings.Join(others, " ")
	}
	expect(t, "before the erasure", alsoFits(), "OTHER")
	s.eraseCustomerOf("OTHER")
	expect(t, "after the erasure", alsoFits(), "")
	expect(t, "a joint parcel", s.lookUp("JOINT"), "MAIN+PART")
	expect(t, "its own number", s.lookUp("OTHER"), "OTHER")
}
