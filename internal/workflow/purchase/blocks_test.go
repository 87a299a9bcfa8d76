package purchase_test

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestCopyOverrulesABlockOnlyWithWhatWasUnreadable(t *testing.T) {
	t.Parallel()
	w := open(t)
	unreadable := func(o types.OrderPut, fact string) types.OrderPut {
		return merging(o, types.OrderMerge{Unreadable: []string{fact}})
	}
	stored, newer, paid := order("A", listing("PART")), atVersion("3"), inState("paid")
	complete := order("A", newer, paid, refunded(0))
	for name, c := range map[string]struct {
		stored  puts
		stated  types.OrderPut
		blocked bool
	}{
		"it gives the refund": {puts{stored, unreadable(stored, "refunded")}, complete, false},
		"a part is readable":  {puts{stored, order("PART"), unreadable(stored, "refunded")}, complete, false},
		"only an order that it lists, and that lists it, is blocked": {puts{stored, unreadable(order("PART", listing("A")), "refunded")}, complete, false},
		"it omits the refund":       {puts{stored, unreadable(stored, "refunded")}, order("A", newer, paid), true},
		"it omits the account":      {puts{stored, unreadable(stored, "payee")}, complete, true},
		"it omits the stored date":  {puts{stored, unreadable(stored, "placed_at")}, order("A", newer, paid, func(o *types.OrderFacts) { o.PlacedAt = nil }), true},
		"it gives the total":        {puts{unreadable(stored, "total")}, complete, false},
		"it is older":               {puts{unreadable(order("A", atVersion("5")), "total")}, complete, true},
		"a part's total is unknown": {puts{stored, unreadable(order("PART"), "total")}, complete, true},
	} {
		s := w.newSeller()
		for _, o := range c.stored {
			s.store(o)
		}
		s.remember(c.stated)
		st, known := s.statement(c.stated)
		known.Parts = domain.Several(append(domain.Each(known.Parts), "only in the ledger"))
		facts, err := s.Latest(w.ctx, s.merchant, st, known)
		w.check(err)
		expect(t, "blocked if "+name, facts.State == domain.OrderUnreadable, c.blocked)
	}
}

func TestBlockInAnotherStoreIsAnOrdinaryStop(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.newSeller(merging(order("A"), types.OrderMerge{Unreadable: []string{"refunded"}}))
	s.usePlainStore()
	st, known := s.statement(order("A", inState("paid")))
	facts, err := s.Latest(w.ctx, s.merchant, st, known)
	w.check(err)
	expect(t, "the state", facts.State, domain.OrderUnreadable)
}

func TestPartsBlockStopsACopyThatHasOverruledTheMainOrders(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	story := orderStory{feed: fromPlatform}
	m.openShop("shop", story)
	for serial, unreadable := range [][]string{nil, {"refunded"}} {
		p := performance{market: m, orderStory: story, shop: m.As(apitest.Platform).Merchant("shop"), serial: 200_001 + serial}
		whole := types.OrderPut{OrderNo: p.number(ownNo), OrderFacts: p.body(details{buyer, wholeTotal, omitted, "", 0})}
		whole.OtherNumbers = &[]string{p.number(part1No)}
		p.must(p.shop.PutOrders(p.ctx, puts{merging(whole, types.OrderMerge{Unreadable: []string{"refunded"}})}))
		_, waiting := p.ask(step{do: doWait, number: ownNo, says: details{buyer, wholeTotal, 0, "completed", 3}, amount: 120}, 0)
		part := types.OrderPut{OrderNo: p.number(part1No), OrderFacts: p.body(details{buyer, partTotal, omitted, "", 0})}
		p.must(p.shop.PutOrders(p.ctx, puts{merging(part, types.OrderMerge{Unreadable: unreadable})}))
		expect(t, "paid", p.finish(waiting).paid(), unreadable == nil)
	}
}

func TestCopyWithoutAStateGetsTheOneThatABlockHides(t *testing.T) {
	t.Parallel()
	unreadable := func(o types.OrderPut) types.OrderPut {
		return merging(o, types.OrderMerge{Unreadable: []string{"total"}})
	}
	newer, cancelled, paid := atVersion("3"), order("A", inState("cancelled"), listing("PART")), inState("paid")
	const blocked = "A 80-0 " + domain.OrderUnreadable
	for name, c := range map[string]struct {
		stored, uploaded puts
		stated           types.OrderPut
		want             string
	}{
		"never read":              {puts{unreadable(order("A"))}, nil, order("A", newer), "A 80-0"},
		"never read, undated":     {puts{unreadable(order("A"))}, nil, order("A"), blocked},
		"cancelled":               {puts{cancelled, unreadable(order("A"))}, nil, order("A", newer), "A 80-0 cancelled"},
		"the copy's own state":    {puts{cancelled, unreadable(order("A"))}, nil, order("A", newer, paid), "A 80-0 paid"},
		"the owner's":             {nil, puts{cancelled, unreadable(order("A"))}, order("A"), "A 80-0 cancelled"},
		"the owner's part":        {nil, puts{cancelled, unreadable(order("PART"))}, order("PART"), "A 80-0 cancelled"},
		"the part's own state":    {nil, puts{cancelled, order("PART", inState("shipped")), unreadable(order("PART"))}, order("PART"), "A 80-0 cancelled"},
		"the platform's part":     {puts{order("A", listing("PART")), unreadable(order("PART"))}, nil, order("PART", newer), blocked},
		"the whole and a part":    {puts{order("A", listing("PART")), unreadable(order("A")), unreadable(order("PART"))}, nil, order("A", newer), blocked},
		"the whole, under a part": {nil, puts{order("A", listing("PART")), unreadable(order("A"))}, order("PART", newer), blocked},
	} {
		expect(t, name, openSeller(t, c.stored, c.uploaded).latest(c.stated), c.want)
	}
}

func TestNewerCopyOverrulesTheBlockOfAShortNumber(t *testing.T) {
	t.Parallel()
	blocked := merging(order("5001"), types.OrderMerge{Unreadable: []string{"refunded"}})
	s := openSeller(t, puts{order("#5001"), order("5001"), blocked}, nil)
	expect(t, "an undated copy", s.latest(order("#5001", inState("paid"))), "#5001 80-0 "+domain.OrderUnreadable)
	expect(t, "a newer copy", s.latest(order("#5001", inState("paid"), atVersion("1"))), "#5001 80-0 paid")
}
