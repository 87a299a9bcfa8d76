package purchase_test

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func (s *seller) remember(o types.OrderPut) bool {
	s.w.t.Helper()
	st, known := s.statement(o)
	wrote, err := s.Remember(s.w.ctx, s.feed(), "key", st, known)
	s.w.check(err)
	return wrote
}

func TestCopyNeitherEndsAReportNorOutdatesALateUpdate(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	says := func(refund int, state string, date int) details {
		return details{buyer, wholeTotal, refund, state, date}
	}
	plain, locked, refunded := says(omitted, "completed", 5), says(omitted, "locked", 2), says(190, "completed", 2)
	for name, c := range map[string]struct {
		report, ends, late details
		paid               bool
	}{
		"a lock":                       {locked, plain, locked, false},
		"a refund that the copy omits": {locked, plain, says(190, "completed", 3), false},
		"a refund":                     {refunded, says(0, "completed", 5), refunded, false},
		"a repeated update":            {locked, plain, says(omitted, "completed", 2), false},
		"a newer update":               {locked, plain, says(omitted, "completed", 3), true},
		"a copy with another state":    {locked, says(omitted, "shipped", 5), locked, false},
	} {
		start := []step{
			{do: doUpdate, number: ownNo, says: says(omitted, "completed", 2)},
			{do: doRefuse, number: ownNo, says: c.report, amount: 1},
		}
		late := step{do: doUpdate, number: ownNo, says: c.late}
		for payout, then := range map[string][]step{
			"waiting": {{do: doWait, number: ownNo, says: c.ends, amount: 120}, late},
			"later":   {{do: doRefuse, number: ownNo, says: c.ends, amount: 1}, late, {do: doPay, number: ownNo, amount: 120}},
		} {
			for _, timed := range []bool{false, true} {
				s := orderStory{feed: fromPlatform, timed: timed, steps: slices.Concat(start, then)}
				if got := m.play(s)[s.main()]; got.paid() != (c.paid && payout == "later") { // the other is refused at once
					t.Errorf("the %s payout after %s, with times %t: %v", payout, name, timed, got)
				}
			}
		}
	}
}

func TestRememberWritesOnlyWhatAStatementAdds(t *testing.T) {
	t.Parallel()
	w := open(t)
	const nothing = "no write"
	newer := atVersion("2")
	paid := order("A", atVersion("1"), inState("paid"), refunded(5), paidTo(account), listing("PART"), shippedAs("PARCEL"))
	locked := order("A", atVersion("1"), inState("locked"))
	timed := order("A", func(o *types.OrderFacts) { o.ChangedAt = &yesterday })
	for name, c := range map[string]struct {
		stored, stated types.OrderPut
		want           string
	}{
		"newer, the same":            {paid, order("A", newer, inState("paid"), refunded(5), paidTo(account), listing("PART")), "A 80-5 paid"},
		"newer, with omissions":      {paid, order("A", newer, soldTo("")), nothing},
		"newer total":                {paid, order("A", newer, costing(90)), nothing},
		"newer, lower total":         {paid, order("A", newer, costing(70)), "A 70-5 paid"},
		"undated, lower total":       {paid, order("A", costing(70)), nothing},
		"newer refund":               {paid, order("A", newer, refunded(2)), "A 80-5 paid"},
		"newer state":                {paid, order("A", newer, inState("shipped")), nothing},
		"newer customer":             {paid, order("A", newer, soldTo("bea")), nothing},
		"newer account":              {paid, order("A", newer, paidTo(otherAccount)), "A 80-5 awaiting_update"},
		"undated total":              {paid, order("A", costing(90)), nothing},
		"undated total after a time": {timed, order("A", costing(90)), nothing},
		"undated payable state":      {paid, order("A", inState("shipped")), nothing},
		"a known refund":             {paid, order("A", refunded(5), inState("shipped")), "A 80-5 paid"},
		"undated higher refund":      {paid, order("A", refunded(9), inState("shipped"), costing(90)), "A 80-9 paid"},
		"undated lock":               {paid, order("A", inState("locked"), refunded(2)), "A 80-5 locked"},
		"undated new part":           {paid, order("A", listing("NEW"), costing(90)), "A 80-5 paid"},
		"a lock repeated":            {locked, order("A", inState("locked")), "A 80-0 locked"},
		"a lock omitted":             {locked, order("A"), nothing},
		"a lock denied":              {locked, order("A", inState("paid")), nothing},
		"a plain part":               {paid, order("PART", newer, costing(30)), nothing},
		"a parcel's known refund":    {paid, order("PARCEL", refunded(5)), "A 80-5 paid"},
		"a parcel's higher refund":   {paid, order("PARCEL", refunded(9)), "A 80-9 paid"},
		"a parcel's lower total":     {paid, order("PARCEL", refunded(9), costing(30)), "A 80-9 paid"},
		"a parcel's stop":            {paid, order("PARCEL", inState("locked")), nothing},
		"malformed":                  {paid, order("A", refunded(9), listing("P\t2")), nothing},
	} {
		s, got := w.newSeller(c.stored), nothing
		if s.remember(c.stated) {
			got = summary(s.stored("A"))
		}
		expect(t, name, got, c.want)
	}

	s := w.newSeller(paid)
	s.remember(order("A", newer, listing("NEW"), secondsLater))
	expect(t, "the date that came with a newer part", s.stored("A").PlacedAt.After(yesterday), false)

	s = openSeller(t, nil, puts{order("A", inState("paid"), refunded(5))})
	expect(t, "a plain copy of the owner's upload", s.remember(order("A", inState("paid"))), false)
	expect(t, "a copy of the owner's refund", s.remember(order("A", refunded(5))), true)

	w.publish(domain.Policy{OrderStates: map[string]string{"L3": domain.OrderLocked}})
	expect(t, "a lock in the policy's own word", w.seller("m1").remember(order("A", inState("L3"))), true)
	expect(t, "an unknown word", w.seller("m1").remember(order("B", inState("L4"))), false)
}
