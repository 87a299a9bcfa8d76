package domain

import (
	"maps"
	"slices"
	"testing"
)

func TestCustomerMark(t *testing.T) {
	w := newChainWorld(t, Policy{})
	mark := SetCustomerMark{Customer: Subject{Pseudonym: "c1"}, Marked: true, OrderNo: "O0"}
	for _, by := range []Actor{byAgent("amy"), byPlatform} {
		events, err := w.try(mark, by, w.nextName())
		if failures := failuresOf(events); err != nil || len(failures) != 1 || failures[0].Rule != RuleOwnerOnly {
			t.Errorf("%s marks a customer: %v, %v", by, events, err)
		}
	}
	w.do(mark, byOwner)
	// After an erasure the vault gives the customer a new pseudonym, and lists the old one.
	w.do(ErasePersonalData{Pseudonym: "c1", Why: "asked"}, byAuditor)
	returned := Subject{Pseudonym: "c9", Also: "c1"}
	check := func(name, want string, customer *Subject, ofOrder string) {
		t.Helper()
		no, events := w.ask(func(t *PayoutTerms) { t.Customer, t.Order.Customer = customer, ofOrder })
		if got := answer(events, nil); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
		w.advance(no, "cancelled")
	}
	check("the marked customer", "ask CUSTOMER_MARKED:", &mark.Customer, "")
	check("only the order names them", "ask CUSTOMER_MARKED:", nil, "c1")
	check("after their erasure", "ask CUSTOMER_MARKED:", &returned, "c9")
	check("another customer", "yes", &Subject{Pseudonym: "c2"}, "c2")

	w.do(SetCustomerMark{Customer: returned, Marked: true}, byOwner)
	if len(w.m.MarkedCustomers) != 1 {
		t.Errorf("one customer has the marks %v", w.m.MarkedCustomers)
	}
	w.do(SetCustomerMark{Customer: returned}, byOwner)
	check("without the mark", "yes", &returned, "c9")
}

func TestMarkIsRemovedByItsOrder(t *testing.T) {
	w := newChainWorld(t, Policy{})
	for customer, order := range map[string]string{"first": "O1", "second": "O2", "third": "O3"} {
		w.do(SetCustomerMark{Customer: Subject{Pseudonym: customer}, Marked: true, OrderNo: order}, byOwner)
	}
	unmarkOnO1 := SetCustomerMark{Customer: Subject{Pseudonym: "second"}, OrderNo: "O1"} // which now names them
	for _, left := range [][]string{{"first", "third"}, {"third"}, {"third"}} {
		w.do(unmarkOnO1, byOwner)
		if got := slices.Sorted(maps.Keys(w.m.MarkedCustomers)); !slices.Equal(got, left) {
			t.Fatalf("marked are %v, want %v", got, left)
		}
	}
}
