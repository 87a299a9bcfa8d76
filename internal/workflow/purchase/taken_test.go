package purchase_test

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestTakenOrderStillLimitsItsSaleAtOtherShops(t *testing.T) {
	t.Parallel()
	t.Run("SQLite", func(t *testing.T) { checkTakenOrders(t, openMarket(t, nil)) })
	t.Run("PostgreSQL", func(t *testing.T) { checkTakenOrders(t, openMarket(t, sharedOrders(t))) })
}

func checkTakenOrders(t *testing.T, m *market) {
	story := orderStory{feed: forAllShops, steps: []step{{number: part1No}}} // so that updates list the parts
	m.openShop("own", story)
	m.openShop("other", story)
	moved := party{"X", "B"}
	other := func(d details) move { return move{true, reporting(ownNo, d)} }
	own := func(d details) move { return move{false, reporting(ownNo, d)} }
	stores := func(atOther bool, d details) move {
		return move{atOther, step{do: doUpdate, number: ownNo, says: d, byPlatform: true}}
	}
	waits := func(number numbering, d details) move {
		return move{step: step{do: doWait, number: number, says: d, amount: 120}}
	}
	takes, takesPlain := other(details{moved, wholeTotal, 190, "", 3}), other(details{moved, wholeTotal, omitted, "", 3})
	stale, bare := waits(ownNo, usual), waits(ownNo, details{})
	type moves = []move
	serial := 400_000
	for name, c := range map[string]struct {
		moves moves
		paid  bool
	}{
		"an undated copy":                   {moves{takes, stale}, false},
		"an older copy":                     {moves{takes, waits(ownNo, withRefund(0, 2))}, false},
		"a part's copy":                     {moves{takes, waits(part1No, details{buyer, 150, 0, "", 0})}, false},
		"a copy with a small refund":        {moves{takes, waits(ownNo, withRefund(10, 0))}, false},
		"a stop":                            {moves{other(details{moved, wholeTotal, omitted, "cancelled", 3}), stale}, false},
		"another total":                     {moves{other(details{buyer, 300, 290, "", 3}), stale}, false},
		"an update's refund":                {moves{{step: storing(withRefund(190, 2))}, takesPlain, stale}, false},
		"a later report":                    {moves{takesPlain, other(details{moved, wholeTotal, 190, "", 0}), stale}, false},
		"a later dated report":              {moves{takesPlain, other(details{stranger, wholeTotal, 190, "", 5}), waits(ownNo, withRefund(0, 4))}, false},
		"a later update":                    {moves{takesPlain, stores(true, withRefund(190, 4)), stale}, false},
		"while a copy waits":                {moves{stale, takes}, false},
		"while no copy waits":               {moves{bare, takes}, false},
		"while a newer copy waits":          {moves{takes, waits(ownNo, withRefund(0, 4)), stores(true, withRefund(150, 5))}, false},
		"after the shop's own report":       {moves{own(withRefund(10, 0)), takes, bare}, false},
		"the shop's stop of its own sale":   {moves{other(details{moved, wholeTotal, omitted, "cancelled", 3}), waits(ownNo, details{stranger, wholeTotal, omitted, "paid", 0}), own(details{stranger, wholeTotal, omitted, "cancelled", 0})}, false},
		"the shop's refund behind it":       {moves{takes, waits(ownNo, withRefund(0, 4)), own(withRefund(150, 5))}, false},
		"that after a small one":            {moves{takes, waits(ownNo, withRefund(10, 4)), own(withRefund(150, 5))}, false},
		"the other's refund behind it":      {moves{takes, waits(ownNo, withRefund(0, 4)), other(details{moved, wholeTotal, 150, "", 0})}, false},
		"it after the shop's overruled one": {moves{takesPlain, own(withRefund(190, 0)), waits(ownNo, details{buyer, 300, 190, "", 0}), stores(true, withRefund(195, 4))}, false},
		"another customer beside its own":   {moves{waits(ownNo, details{stranger, 150, omitted, "", 0}), {step: step{do: doWait, number: ownNo, says: usual, amount: 20}}, takes}, true},
		"no copy":                           {moves{takesPlain, bare}, false},
		"no refund":                         {moves{takesPlain, stale}, true},
		"no refund while it waits":          {moves{stale, takesPlain}, true},
		"a refund that leaves enough":       {moves{stale, other(details{moved, wholeTotal, 60, "", 3})}, true},
		"a newer copy":                      {moves{takes, waits(ownNo, withRefund(0, 4))}, true},
		"a newer, lower refund":             {moves{takes, waits(ownNo, withRefund(10, 4))}, true},
		"another customer":                  {moves{takes, waits(ownNo, details{stranger, wholeTotal, omitted, "", 0})}, true},
		"another customer, before":          {moves{waits(ownNo, details{stranger, 150, omitted, "", 0}), takes}, true},
		"an update ends it":                 {moves{takes, stores(true, withRefund(0, 4)), stale}, true},
		"it is shared again":                {moves{takes, {step: storing(withRefund(0, 4))}, bare}, true},
		"the shop has its own":              {moves{takes, stores(false, usual), stale}, true},
	} {
		serial++
		at := performance{market: m, orderStory: story, serial: serial}
		at.shop = m.As(apitest.Platform).Merchant("own")
		at.update(storing(withRefund(0, 1)))
		waiting := at.playMoves(c.moves)
		got := result{}
		if waiting != "" {
			got = at.finish(waiting)
		}
		if got.paid() != c.paid || got.party == moved {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestCopyIsOfATakenSaleOnlyIfItFits(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.seller("").store(order("#07", atVersion("1"), shippedAs("PARCEL")))
	w.newSeller().remember(order("#07", atVersion("2"), costing(90), refunded(70)))
	w.seller("").store(order("B", atVersion("1"), soldTo("")))
	w.newSeller().remember(order("B", atVersion("2"), soldTo(""), paidTo(account), refunded(70)))
	s := w.newSeller()
	untimed := func(o *types.OrderFacts) { o.PlacedAt = nil }
	for name, c := range map[string]struct {
		stated types.OrderPut
		want   string
	}{
		"its former total":          {order("#07"), "#07 80-70"},
		"no time":                   {order("#07", untimed), "#07 80-70"},
		"another time":              {order("#07", secondsLater, costing(90)), "#07 90-70"},
		"another time and total":    {order("#07", secondsLater), "#07 80-0"},
		"no customer":               {order("#07", soldTo(""), costing(90)), "#07 90-70"},
		"no customer, other total":  {order("#07", soldTo("")), "#07 80-0"},
		"a short number":            {order("7", secondsLater), "7 90-70"},
		"a parcel":                  {order("parcel"), "parcel 90-70"},
		"a parcel without customer": {order("PARCEL", soldTo(""), costing(90)), "PARCEL 90-0"},
		"a nameless order":          {order("B"), "B 80-70"},
		"that, and another total":   {order("B", costing(90)), "B 90-0"},
		"less left of its own":      {order("7", costing(15)), "7 15-0"},
	} {
		st, known := s.statement(c.stated)
		facts, err := s.Latest(w.ctx, s.merchant, st, known)
		w.check(err)
		w.check(s.LimitByTaken(w.ctx, s.merchant, "", st, facts, known))
		expect(t, name, summary(facts), c.want)
	}
}

func TestCustomersOtherSaleIsNotLimitedByATakenOrder(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{OrderPercentMax: testpolicy.Plain("CNY").OrderPercentMax})
	other := w.newSeller()
	for no, c := range map[string]struct {
		takenFirst bool
		nameless   bool // the shared order has no customer
		stated     []change
		want       string
	}{
		"A": {false, false, []change{costing(50), secondsLater}, ""},
		"B": {true, false, []change{costing(50), secondsLater}, ""},
		"C": {false, false, nil, "ORDER_AMOUNT_EXCEEDED"},
		"D": {true, false, nil, "ORDER_AMOUNT_EXCEEDED"},
		"E": {true, true, []change{costing(50)}, ""},
		"F": {true, true, nil, "ORDER_AMOUNT_EXCEEDED"},
	} {
		customer := soldTo("buyer-" + no)
		stored := customer
		if c.nameless {
			stored = soldTo("")
		}
		w.seller("").store(order(no, stored, atVersion("1")))
		if c.takenFirst {
			other.remember(order(no, stored, atVersion("2"), paidTo(otherAccount)))
		}
		waiting, err := w.platform.RequestPayout(w.ctx, asking(no, order(no, append(c.stated, customer)...).OrderFacts), asOwner)
		w.check(err)
		other.remember(order(no, stored, atVersion("3"), paidTo(otherAccount), refunded(75)))
		expect(t, no, w.confirm(waiting.Value.PayoutNo), c.want)
	}
}
