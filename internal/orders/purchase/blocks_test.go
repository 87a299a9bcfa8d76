package purchase_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestOnlyAnUpdateLiftsABlock(t *testing.T) {
	t.Parallel()
	unreadable := func(o types.OrderPut) types.OrderPut {
		return merging(o, types.OrderMerge{Unreadable: []string{"total"}})
	}
	whole := order("A", listing("PART"))
	for name, c := range map[string]struct {
		stored, uploaded puts
		stated, blocked  string
	}{
		"a stored order":          {puts{whole, unreadable(whole)}, nil, "A", "A"},
		"one that was never read": {puts{unreadable(order("A"))}, nil, "A", "A"},
		"the owner's":             {nil, puts{whole, unreadable(whole)}, "A", "A"},
		"a part":                  {puts{whole, unreadable(order("PART"))}, nil, "A", "PART"},
		"the whole, under a part": {puts{whole, unreadable(whole)}, nil, "PART", "A"},
		"its long number":         {puts{order("A"), order("#A"), unreadable(order("#A"))}, nil, "A", "#A"},
	} {
		s := openSeller(t, c.stored, c.uploaded)
		complete := order(c.stated, atVersion("3"), inState("paid"), refunded(0))
		s.remember(complete)
		expect(t, name+" is blocked", strings.HasSuffix(s.latest(complete), domain.OrderUnreadable), true)
		s.store(order(c.blocked, atVersion("3")))
		expect(t, name+", after an update", s.latest(complete), "A 80-0 paid")
	}
}

func TestPartsBlockStopsAWaitingPayout(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	story := orderStory{feed: fromPlatform}
	m.openShop("shop", story)
	for serial, unreadable := range [][]string{nil, {"refunded"}} {
		p := performance{market: m, orderStory: story, shop: m.As(apitest.Platform).Merchant("shop"), serial: 200_001 + serial}
		whole := types.OrderPut{OrderNo: p.number(ownNo), OrderFacts: p.body(details{buyer, wholeTotal, omitted, "", 0})}
		whole.OtherNumbers = &[]string{p.number(part1No)}
		p.must(p.shop.PutOrders(p.ctx, puts{whole}))
		_, waiting := p.ask(step{do: doWait, number: ownNo, says: details{buyer, wholeTotal, 0, "completed", 3}, amount: 120}, 0)
		part := types.OrderPut{OrderNo: p.number(part1No), OrderFacts: p.body(details{buyer, partTotal, omitted, "", 0})}
		p.must(p.shop.PutOrders(p.ctx, puts{merging(part, types.OrderMerge{Unreadable: unreadable})}))
		expect(t, "paid", p.finish(waiting).paid(), unreadable == nil)
	}
}
