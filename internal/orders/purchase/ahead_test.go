package purchase_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

func TestNewerCopyLimitsAnOrderUntilAnUpdateCatchesUp(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	moved := party{"X", "B"}
	says := func(who party, total, date int) details { return details{who, total, omitted, "", date} }
	stale := storing(says(buyer, 400, 1))
	for name, c := range map[string]struct {
		copied details
		want   result
	}{
		"a lower total":   {says(buyer, 5, 2), result{refusal: overLimit}},
		"another account": {says(moved, 400, 2), result{refusal: stopped}},
		"a higher total":  {says(buyer, 500, 2), result{party: buyer}},
		"no newer":        {says(moved, 5, 1), result{party: buyer}},
		"undated":         {says(moved, 5, 0), result{party: buyer}},
	} {
		copied, pays := reporting(ownNo, c.copied), step{do: doPay, number: ownNo, amount: 15}
		for first, steps := range map[string][]step{"order": {stale, copied}, "copy": {copied, stale}, "copy, and a repeat": {copied, stale, stale}} {
			for _, from := range []feed{fromPlatform, forAllShops} {
				for _, timed := range []bool{false, true} {
					last := func(then ...step) result {
						s := orderStory{feed: from, timed: timed}.with(steps, then, []step{pays})
						return m.play(s)[s.main()]
					}
					what := name + ", first the " + first + ", " + string(from)
					expect(t, what, last(), c.want)
					expect(t, what+", then its update", last(storing(says(moved, 400, 2))), result{party: moved})
				}
			}
		}
	}
}

func TestOrderWithoutAnAccountRefusesAnOutdatedOne(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	says := func(account string, date int) details {
		return details{party{"X", account}, wholeTotal, omitted, "", date}
	}
	for asked, want := range map[details]result{
		says("A", 2): {refusal: conflict}, says("A", 1): {refusal: conflict}, says("B", 2): {party: party{"X", "B"}},
		says("A", 4): {party: buyer}, says("A", 0): {party: buyer},
	} {
		stored, copied := storing(says("", 1)), reporting(ownNo, says("B", 3))
		for _, steps := range [][]step{{stored, copied}, {copied, stored}} {
			s := orderStory{feed: fromPlatform}.with(steps, []step{{do: doPay, number: ownNo, says: asked, amount: 20}})
			expect(t, s.String(), m.play(s)[2], want)
		}
	}
}

func TestCopyOfAnUnstoredOrderDecidesItsPayout(t *testing.T) {
	t.Parallel()
	w := open(t)
	for no, c := range map[string]struct {
		first, then []change
		want        string
	}{
		"total":    {[]change{costing(10), refunded(5)}, nil, ""},
		"dated":    {[]change{costing(10), atVersion("2"), paidTo(account)}, []change{atVersion("1"), paidTo(otherAccount)}, ""},
		"lock":     {[]change{inState("locked")}, []change{inState("completed")}, ""},
		"omission": {[]change{inState("locked")}, nil, stopped},
		"refund":   {[]change{refunded(75)}, []change{refunded(0), atVersion("2")}, overLimit},
	} {
		w.state(no, sale(no, c.first...))
		q := asking(no, sale(no, c.then...))
		expect(t, no+" in a dry run", w.codeOf(w.platform.CheckPayout(w.ctx, q, asAgent)), c.want)
		response, err := w.platform.RequestPayout(w.ctx, q, asOwner)
		expect(t, no, w.codeOf(nil, err), c.want)
		if err == nil {
			expect(t, no+" at its code", w.confirm(response.Value.PayoutNo), "")
		}
	}
}

func TestConflictLeavesTheKeyUnused(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("A", sale("a", paidTo(account), atVersion("2")))
	for version, hint := range map[string]string{"1": "out of date", "3": "put-order"} {
		_, err := w.platform.RequestPayout(w.ctx, asking("A", sale("a", paidTo(otherAccount), atVersion(version))), asOwner, client.WithKey("one"))
		if p, ok := errors.AsType[*types.Problem](err); !ok || p.Code != conflict || !strings.Contains(p.Hint, hint) {
			t.Errorf("version %s: %v", version, err)
		}
	}
	moved := sale("a", paidTo(otherAccount), atVersion("3"))
	w.put("A", moved)
	w.must(w.platform.RequestPayout(w.ctx, asking("A", moved), asOwner, client.WithKey("one")))

	beside := asking("A", sale("a", soldTo("")))
	beside.Customer = "bea"
	expect(t, "another customer beside the copy", w.request(beside), "ORDER_CUSTOMER_MISMATCH")
}

func TestRefusalOfACopySaysWhatToSend(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("stored", sale("stored", inState("locked")))
	w.put("behind", sale("behind", atVersion("1")))
	w.state("behind", sale("behind", atVersion("2"), costing(5)))
	for no, hint := range map[string]string{"stored": "the stored order stored counts", "behind": "without a date"} {
		_, err := w.platform.CheckPayout(w.ctx, asking(no, sale(no, inState("paid"))), asAgent)
		if p, ok := errors.AsType[*types.Problem](err); !ok || !strings.Contains(p.Hint, hint) {
			t.Errorf("%s: %v", no, err)
		}
	}
}

func TestRefundedLiftsNoLock(t *testing.T) {
	t.Parallel()
	w := open(t)
	for name, c := range map[string]struct {
		stored   string
		reported []string
		stated   string
		want     string
	}{
		"a stored lock":     {"locked", nil, "refunded", "locked"},
		"a stated lock":     {"refunded", nil, "locked", "locked"},
		"an earlier copy":   {"locked", []string{"refunded"}, "", "locked"},
		"a reported lock":   {"refunded", []string{"locked"}, "", "locked"},
		"two copies":        {"paid", []string{"locked", "refunded"}, "refunded", domain.OrderOutdated},
		"the other way":     {"paid", []string{"refunded", "locked"}, "", domain.OrderOutdated},
		"an open request":   {"refund_open", nil, "refunded", "refunded"},
		"only a refund too": {"refunded", []string{"refunded"}, "paid", "refunded"},
	} {
		s := w.newSeller(order("A", inState(c.stored)))
		for _, state := range c.reported {
			s.remember(order("A", inState(state)))
		}
		expect(t, name, s.latest(order("A", inState(c.stated))), "A 80-0 "+c.want)
		s.store(order("A", inState("paid"), atVersion("1")))
		expect(t, name+", after an update", s.latest(order("A")), "A 80-0 paid")
	}
}
