package purchase_test

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestCopyOfTheWholeEndsNoRefundOfAPart(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	for _, feed := range []feed{fromPlatform, fromOwner, forAllShops} {
		for refundOfPart, paid := range map[int]bool{60: true, 90: false} {
			got := m.play(orderStory{feed: feed, steps: []step{
				{do: doUpdate, number: ownNo, says: details{buyer, wholeTotal, 0, "completed", 0}},
				{do: doUpdate, number: part1No, says: details{buyer, partTotal, refundOfPart, "", 0}},
				{do: doPay, number: ownNo, says: details{buyer, wholeTotal, 0, "completed", 3}, amount: 120},
			}})[2]
			if got.paid() != paid {
				t.Errorf("orders of the %s, and a part's refund of %d: %v", feed, refundOfPart, got)
			}
		}
	}
}

func TestOwnersListOfPartsHidesNoReportedStop(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	for _, total := range []int{partTotal, wholeTotal} {
		says := func(refund int, state string, date int) details { return details{buyer, total, refund, state, date} }
		report := func(d details) step { return step{do: doRefuse, number: part1No, says: d, amount: 1} }
		cancelled, completed := report(says(omitted, "cancelled", 0)), says(0, "completed", 0)
		type steps = []step
		for name, c := range map[string]struct {
			feed   feed
			before steps
			number numbering
			says   details
			paid   bool
		}{
			"without a copy":        {fromOwner, steps{cancelled}, part1No, details{}, false},
			"with an undated copy":  {fromOwner, steps{cancelled}, part1No, completed, false},
			"with a refund":         {fromOwner, steps{report(says(10, "cancelled", 0))}, part1No, details{}, false},
			"an uploaded part":      {fromOwner, steps{{do: doUpdate, number: part1No, says: completed}, cancelled}, part1No, completed, false},
			"with a newer copy":     {fromOwner, steps{cancelled}, part1No, says(0, "completed", 1), false},
			"after a newer copy":    {fromOwner, steps{cancelled, report(says(0, "completed", 1))}, part1No, details{}, false},
			"another part":          {fromOwner, steps{cancelled}, part2No, details{}, true},
			"the whole":             {fromOwner, steps{cancelled}, ownNo, details{}, true},
			"the platform lists it": {fromPlatform, steps{cancelled}, part1No, says(0, "shipped", 0), true},
		} {
			stored := step{do: doUpdate, number: ownNo, says: details{buyer, wholeTotal, omitted, "completed", 0}}
			s := orderStory{feed: c.feed}.with(steps{stored}, c.before, steps{{do: doPay, number: c.number, says: c.says, amount: 20}})
			if got := m.play(s)[s.main()]; got.paid() != c.paid {
				t.Errorf("%s, and a total of %d: %v", name, total, got)
			}
		}
	}
}

func TestPartsWeakerStopDoesNotReplaceTheWholes(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.newSeller(order("A", inState("cancelled"), listing("PART")))
	s.remember(order("PART", costing(30), inState("refunded"), refunded(5)))
	st, known := s.statement(order("PART", costing(30), inState("paid")))
	facts, err := s.Weigh(w.ctx, s.merchant, st, known)
	w.check(err)
	expect(t, "the state", facts.State, "cancelled")
}

func TestPartsStopCountsAfterAnUpdateThatListsNoParts(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.must(w.platform.SetOrderUploads(w.ctx, true))
	w.must(w.owner.PutOrders(w.ctx, puts{{OrderNo: "A", OrderFacts: sale("A", listing("PART"))}}))
	w.put("A", sale("A"))
	w.state("PART", sale("A", inState("cancelled")))
	found, _, err := w.seller("m1").Orders.Purchases(w.ctx, "m1", "PART")
	w.check(err)
	expect(t, "the purchase", summary(&found[0].OrderFacts), "A 80-0 cancelled")
}

func TestOnlyAnUpdateOfAPartEndsItsRefund(t *testing.T) {
	t.Parallel()
	type steps = []step
	part := func(refund, date int) details { return details{buyer, partTotal, refund, "", date} }
	whole, refund, pays := storing(withState("completed", 4)), reporting(part1No, part(60, 0)), step{do: doPay, number: ownNo, amount: 170}
	outcomes{
		"a newer copy":           {steps{whole, refund, reporting(part1No, part(0, 5)), pays}, false},
		"a copy stamped now":     {steps{whole, refund, reporting(part1No, part(0, stampedNow)), pays}, false},
		"an update of the whole": {steps{whole, refund, storing(withRefund(0, newest)), pays}, false},
		"an update of the part":  {steps{whole, refund, {do: doUpdate, number: part1No, says: part(0, newest)}, pays}, true},
	}.check(t, openMarket(t, nil), fromPlatform)
}

func TestPartsUpdateIsComparedWithTheDateOfItsCopy(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	for _, c := range []struct {
		refund int // of a copy with version 2
		then   action
		at     int
		paid   bool
	}{
		{omitted, doRefuse, 3, false},
		{60, doRefuse, 3, false},
		{90, doRefuse, 3, false},
		{omitted, doUpdate, 1, false},
		{60, doUpdate, 1, false},
		{40, doUpdate, 1, false},
		{60, doUpdate, 3, true},
		{90, doUpdate, 3, true},
		{0, doUpdate, 2, false},
	} {
		got := m.play(orderStory{feed: fromPlatform, steps: []step{
			{do: doUpdate, number: ownNo, says: details{buyer, wholeTotal, omitted, "completed", 4}},
			{do: doRefuse, number: part1No, says: details{buyer, partTotal, 60, "", 0}, amount: 1},
			{do: doRefuse, number: part1No, says: details{buyer, partTotal, c.refund, "", 2}, amount: 1},
			{do: c.then, number: part1No, says: details{buyer, partTotal, 0, "", c.at}, amount: 1},
			{do: doPay, number: ownNo, amount: 170},
		}})[4]
		if got.paid() != c.paid {
			t.Errorf("%+v: %v", c, got)
		}
	}
}

func TestRequestsLoseNoLimitOfASplitOrder(t *testing.T) {
	t.Parallel()
	whole, small, paid := order("A", listing("PART", "SIBLING")), costing(30), inState("paid")
	unlisted, cancelled := order("A", listing("SIBLING")), inState("cancelled")
	for name, c := range map[string]struct {
		stored, uploaded, requested, updated puts
		stated                               types.OrderPut
		want                                 string
	}{
		"a newer copy of an uploaded part": {
			uploaded:  puts{order("A", listing("PART"), refunded(70)), order("PART", small, atVersion("1"))},
			requested: puts{order("PART", small, atVersion("2"))},
			stated:    order("PART", small), want: "A 80-70",
		},
		"a part that lists its whole": {
			stored:    puts{order("A", listing("PART"), refunded(70)), order("PART", small)},
			requested: puts{order("PART", small, listing("A"))},
			stated:    order("PART", small), want: "A 80-70",
		},
		"a part that lists its own part": {
			stored:    puts{whole},
			requested: puts{order("PART", small, refunded(20), listing("A", "ARTICLE"))},
			stated:    order("ARTICLE", small), want: "A 80-20",
		},
		"a stop beside the whole's refund": {
			stored: puts{whole}, requested: puts{order("PART", cancelled, refunded(10))}, updated: puts{unlisted},
			stated: order("PART"), want: "PART 80-0 cancelled",
		},
		"the whole's refund beside a stop": {
			stored: puts{whole}, requested: puts{order("PART", cancelled, refunded(10))},
			stated: order("A"), want: "A 80-10",
		},
		"the whole's update ends that refund": {
			stored: puts{whole}, requested: puts{order("PART", inState("refunded"), refunded(10))},
			updated: puts{order("A", refunded(0), atVersion("1"))},
			stated:  order("A"), want: "A 80-0",
		},
		"a cancelled part that is called refunded": {
			uploaded: puts{whole}, requested: puts{order("PART", small, cancelled)},
			stated: order("PART", small, inState("refunded")), want: "A 80-0 cancelled",
		},
		"a cancelled part of a refunded whole": {
			stored: puts{whole}, requested: puts{order("PART", small, cancelled)}, updated: puts{order("A", inState("refunded"))},
			stated: order("PART", small, inState("refunded")), want: "A 80-0 refunded",
		},
		"a refund under an uploaded order's part": {
			uploaded: puts{whole}, requested: puts{order("PART", cancelled, refunded(70))},
			stated: order("A", refunded(0)), want: "A 80-70",
		},
		"the stop of an uploaded part's unknown whole": {
			uploaded: puts{order("PART", small)}, requested: puts{order("A", listing("PART"), cancelled)},
			stated: order("PART", small, paid), want: "PART 30-0 cancelled",
		},
		"the same, for a copy that says refunded": {
			uploaded: puts{order("PART", small)}, requested: puts{order("A", listing("PART"), cancelled)},
			stated: order("PART", small, inState("refunded")), want: "PART 30-0 cancelled",
		},
		"the same, for a copy with a firmer stop": {
			uploaded: puts{order("PART", small)}, requested: puts{order("A", listing("PART"), inState("locked"))},
			stated: order("PART", small, cancelled), want: "PART 30-0 cancelled",
		},
		"the same, for a newer copy of the platform's part": {
			stored: puts{order("PART", small)}, requested: puts{order("A", listing("PART"), cancelled, refunded(10))},
			stated: order("PART", small, paid, refunded(0), atVersion("1")), want: "PART 30-10 cancelled",
		},
		"a refunded upload keeps the refund beside a lock": {
			uploaded: puts{order("PART", small, inState("refunded"))}, requested: puts{order("A", listing("PART"), inState("locked"), refunded(10))},
			stated: order("PART", small, refunded(0)), want: "PART 30-10 refunded",
		},
		"the owner's own stop": {
			uploaded: puts{order("A", listing("PART"), cancelled), order("PART", small)},
			stated:   order("A", paid), want: "A 80-0 cancelled",
		},
	} {
		s := openSeller(t, c.stored, c.uploaded)
		for _, o := range c.requested {
			s.remember(o)
		}
		s.store(c.updated...)
		expect(t, name, s.latest(c.stated), c.want)
	}
}

func TestAnotherSaleUnderAPartsNumberLeavesASharedOrder(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.seller("").store(order("A", listing("PART"), shippedAs("PARCEL")))
	s, other := w.newSeller(), w.newSeller()
	expect(t, "written without a refund", other.remember(order("PART", soldTo("bea"), costing(500))), false)
	other.remember(order("PART", soldTo("bea"), costing(500), refunded(70)))
	expect(t, "the shared order", s.latest(order("A")), "A 80-0")
	expect(t, "the other sale", other.latest(order("PART", soldTo("bea"), costing(500))), conflict)
	s.remember(order("PARCEL", soldTo("her nickname"), refunded(10)))
	expect(t, "another name's refund under its parcel", s.latest(order("A")), "A 80-10 awaiting_update")
}

func TestMalformedCopyOfAPartLeavesNoRefund(t *testing.T) {
	t.Parallel()
	s := open(t).newSeller(order("A", listing("PART")))
	expect(t, "written", s.remember(order("PART", refunded(10), atVersion("1\n"))), false)
	expect(t, "the whole", s.latest(order("A")), "A 80-0")
}

func TestCopyWithTheWholesTotalLosesNoRefundOfAPart(t *testing.T) {
	t.Parallel()
	whole, small, cancelled := order("A", listing("PART", "SIBLING")), costing(30), inState("cancelled")
	part := func(changes ...func(*types.OrderFacts)) types.OrderPut { return order("PART", changes...) }
	own := part(small, refunded(20))
	for name, c := range map[string]struct {
		stored, uploaded, requested, updated puts
		want                                 string
	}{
		"a stop":                    {stored: puts{whole}, requested: puts{own, part(cancelled)}, want: "A 80-45"},
		"a stop and that refund":    {stored: puts{whole}, requested: puts{own, part(cancelled, refunded(20))}, want: "A 80-45"},
		"no refund, without a date": {stored: puts{whole}, requested: puts{own, part(refunded(0))}, want: "A 80-45"},
		"two such copies":           {stored: puts{whole}, requested: puts{own, part(inState("locked")), part(cancelled)}, want: "A 80-45"},
		"before the whole arrives":  {requested: puts{own, part(cancelled)}, updated: puts{whole}, want: "A 80-45"},
		"a refunded part":           {uploaded: puts{whole}, requested: puts{part(small, inState("refunded")), part(inState("refunded"), refunded(35))}, want: "A 80-80"},
		"a lower sum":               {uploaded: puts{whole}, requested: puts{own, part(cancelled, refunded(30))}, want: "A 80-45"},
		"the sum, twice":            {uploaded: puts{whole}, requested: puts{own, part(inState("locked"), refunded(45)), part(cancelled, refunded(45))}, want: "A 80-45"},
		"a higher sum":              {uploaded: puts{whole}, requested: puts{own, part(cancelled, refunded(50))}, want: "A 80-50"},
		"a newer copy leaves it":    {stored: puts{whole}, requested: puts{own, part(cancelled), part(refunded(0), atVersion("2"))}, want: "A 80-45"},
		"an update ends it":         {stored: puts{whole}, requested: puts{own, part(cancelled)}, updated: puts{part(small, refunded(0), atVersion("2"))}, want: "A 80-25"},
	} {
		s := openSeller(t, c.stored, c.uploaded)
		for _, o := range append(puts{order("SIBLING", small, refunded(25))}, c.requested...) {
			s.remember(o)
		}
		s.store(c.updated...)
		expect(t, name, s.latest(order("A")), c.want)
	}
}

func TestWholesRefundUnderAPartsNumberKeepsItsDate(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	says := func(refund, date int) details { return details{buyer, wholeTotal, refund, "completed", date} }
	stores := func(refund, date int) step { return step{do: doUpdate, number: ownNo, says: says(refund, date)} }
	underPart := func(refund, date int) step {
		return step{do: doRefuse, number: part1No, says: says(refund, date), amount: 1}
	}
	underOther := func(refund, date int) step {
		return step{do: doRefuse, number: part2No, says: says(refund, date), amount: 1}
	}
	pays := func(refund, date int) step {
		return step{do: doPay, number: ownNo, says: says(refund, date), amount: 120}
	}
	paysAsStored := step{do: doPay, number: ownNo, amount: 120}
	type steps = []step
	for name, c := range map[string]struct {
		feed  feed
		steps steps
		paid  bool
	}{
		"a new refund, and an older copy":       {fromPlatform, steps{stores(0, 1), underPart(150, 4), pays(0, 3)}, false},
		"a new refund, and an older update":     {fromPlatform, steps{stores(0, 1), underPart(150, 4), stores(0, 3), paysAsStored}, false},
		"the stored refund, and an older copy":  {fromPlatform, steps{stores(150, 0), underPart(150, 4), pays(0, 3)}, false},
		"a lower refund, and an older copy":     {fromPlatform, steps{stores(190, 1), underPart(150, 4), pays(0, 3)}, false},
		"the owner's refund, and a copy":        {fromOwner, steps{stores(150, 0), underPart(150, 0), pays(0, 0)}, false},
		"the owner's date, and an older copy":   {fromOwner, steps{stores(0, 2), underPart(150, 2), pays(0, 1)}, false},
		"a new refund with an older date":       {fromPlatform, steps{stores(0, 3), underPart(150, 1), paysAsStored}, false},
		"a lower refund than the stored one":    {fromPlatform, steps{stores(190, 1), underPart(10, 4), paysAsStored}, false},
		"a lower refund than another part's":    {fromPlatform, steps{stores(0, 1), underOther(190, 2), underPart(10, 4), paysAsStored}, false},
		"a late update has a higher refund":     {fromPlatform, steps{stores(0, 1), underPart(10, 4), stores(190, 3), paysAsStored}, false},
		"the stored refund, and a newer copy":   {fromPlatform, steps{stores(150, 1), underPart(150, 4), pays(0, 5)}, false},
		"the stored refund, and a newer update": {fromPlatform, steps{stores(150, 1), underPart(150, 4), stores(0, 5), paysAsStored}, true},
		"a refund that leaves enough":           {fromPlatform, steps{stores(0, 1), underPart(10, 4), pays(0, 3)}, true},
	} {
		for _, timed := range []bool{false, true} {
			s := orderStory{feed: c.feed, timed: timed, steps: c.steps}
			if got := m.play(s)[s.main()]; got.paid() != c.paid {
				t.Errorf("%s, with times %t: %v", name, timed, got)
			}
		}
	}
}

func TestPartsDateHoldsTheWholesRefund(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.newSeller(order("A", atVersion("1"), listing("PART")))
	s.remember(order("PART", atVersion("7"), refunded(9)))
	s.store(order("A", atVersion("3"), refunded(0)))
	expect(t, "after a lower version", summary(s.stored("A")), "A 80-9")
	s.store(order("A", refunded(0), func(o *types.OrderFacts) { o.ChangedAt = &today }))
	expect(t, "after a change time without a version", summary(s.stored("A")), "A 80-0")

	shared := w.seller("")
	shared.store(order("B", atVersion("1"), shippedAs("PARCEL")))
	w.newSeller().remember(order("PARCEL", soldTo("bea"), atVersion("9"), refunded(5)))
	shared.store(order("B", atVersion("2"), refunded(0)))
	expect(t, "after another customer's copy", summary(shared.stored("B")), "B 80-0")
}
