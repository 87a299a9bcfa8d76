package orders

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

func wantTaken(t *testing.T, f *File, merchant, number, want string) {
	t.Helper()
	taken, err := ordercopy.StoreOf(f).Taken(t.Context(), merchant, number)
	succeed(t, err)
	got := ""
	if taken != nil {
		got = fmt.Sprintf("%s %d-%d %s", taken.TakenBy, taken.Facts.Total.Minor, taken.Facts.Refunded.Minor, taken.Facts.State)
	}
	if got != want {
		t.Errorf("%s at %s: got %q, want %q", number, merchant, got, want)
	}
}

func TestOtherMerchantsFindAnOrderThatARequestHasTaken(t *testing.T) {
	shared, takes := update("paid", 0, "2").and(forAll), request("paid", 60, "3")
	type sequence = []message
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent sequence
			want string
		}{
			"by a request":         {sequence{shared, takes}, "m 100-60 paid"},
			"over an upload":       {sequence{shared, update("locked", 0, "2").and(byOwner), takes}, "m 100-60 paid"},
			"and updated":          {sequence{shared, takes, update("locked", 70, "4")}, "m 100-70 locked"},
			"and reported":         {sequence{shared, takes, request("cancelled", 70, "")}, "m 100-70 cancelled"},
			"and changed by staff": {sequence{shared, takes, update("cancelled", 90, "4").and(byOwner)}, "m 100-60 paid"},
			"and blocked":          {sequence{shared, takes, update("paid", -1, "4").and(withUnreadable)}, "m 100-60 paid"},
			"and shared again":     {sequence{shared, takes, update("paid", 60, "4").and(forAll)}, ""},
			"by an update":         {sequence{shared, update("paid", 60, "3")}, ""},
			"never shared":         {sequence{update("paid", 0, "2"), takes}, ""},
		} {
			for _, m := range c.sent {
				m.send(t, f, name)
			}
			wantTaken(t, f, "other", name, c.want)
			wantTaken(t, f, "m", name, "")
		}
		shared.and(withParts("part")).send(t, f, "whole")
		shared.and(costing(80)).send(t, f, "part")
		takes.send(t, f, "whole")
		update("paid", 70, "3").and(forAll).and(costing(80)).send(t, f, "part")
		wantTaken(t, f, "other", "whole", "m 100-70 paid")
	})
}

func TestFileFindsATakenOrderAfterItIsOpenedAgain(t *testing.T) {
	path := t.TempDir() + "/orders.db"
	f := openFile(t, path)
	update("paid", 0, "2").and(forAll).send(t, f, "A")
	request("paid", 60, "3").send(t, f, "A")
	wantTaken(t, f, "other", "A", "m 100-60 paid")
	wantTaken(t, openFile(t, path), "other", "A", "m 100-60 paid")
}

func TestCopyOfASharedOrderLeavesItsRefundWhereAnotherMerchantHasReported(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		update("paid", 0, "2").and(forAll).send(t, f, "A")
		request("", 10, "").and(func(m *message) { m.merchant = "other" }).send(t, f, "A")
		request("paid", 60, "3").send(t, f, "A")
		wantPurchase(t, f, "m", "A", "x/b 100-60 paid")
		wantPurchase(t, f, "other", "A", "x/a 100-60 paid reported")
	})
}

func TestTakenOrderThatHasJustGoneIsNone(t *testing.T) {
	f := openFile(t, t.TempDir()+"/orders.db")
	gone := entry{merchant: "m", facts: &record{OrderFacts: facts("A", 100), Taken: true}}
	if got, err := (copyStore{f}).takenBy(t.Context(), gone, "other"); got != nil || err != nil {
		t.Errorf("got %+v, %v", got, err)
	}
}

func TestNewerCopyLeavesASharedOrderWithItsLimitsToOtherMerchants(t *testing.T) {
	newer := func(state string, refunded int64) message {
		return update(state, refunded, "3").and(func(m *message) { m.from.InRequest = true })
	}
	plain, refunded, locked := update("paid", 0, "2"), update("paid", 60, "2"), update("locked", 10, "2")
	nameless := plain.and(func(m *message) { m.patch.Facts.Customer = "" })
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			shared, copy message
			want         string
			staysShared  bool
		}{
			"a refund":           {plain, newer("paid", 60), "x/a 100-60 paid reported", true},
			"a stop":             {plain, newer("cancelled", 0), "x/a 100-0 cancelled reported", true},
			"an omitted refund":  {refunded, newer("shipped", -1), "x/a 100-60 paid", true},
			"no limit":           {plain, newer("shipped", 0), "x/a 100-0 shipped", false},
			"a lower refund":     {refunded, newer("paid", 10), "x/a 100-10 paid", false},
			"the end of a lock":  {locked, newer("paid", 10), "x/a 100-10 paid", false},
			"another total":      {plain, newer("paid", 60).and(withHigherTotal), "x/a 300-60 paid", false},
			"another account":    {plain, request("paid", 60, "3"), "x/b 100-60 paid", false},
			"a missing customer": {nameless, newer("paid", 60), "x/a 100-60 paid", false},
		} {
			c.shared.and(forAll).send(t, f, name)
			c.copy.send(t, f, name)
			wantPurchase(t, f, "m", name, c.want)
			if c.staysShared {
				wantPurchase(t, f, "other", name, c.want)
			} else if got, err := f.Order(t.Context(), "other", name); got != nil || err != nil {
				t.Errorf("%s: another merchant has %+v, %v", name, got, err)
			}
		}
	})
}
