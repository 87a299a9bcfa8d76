package purchase_test

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestOwnSaleUnderASharedNumberIsPaidOnceItIsStored(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	story := orderStory{feed: forAllShops, steps: []step{{number: part1No}}} // so that updates list the parts
	m.openShop("own", story)
	m.openShop("other", story)
	sale := details{stranger, 150, omitted, "", 0}
	for serial, number := range []numbering{ownNo, part1No} {
		own := performance{market: m, orderStory: story, shop: m.As(apitest.Platform).Merchant("own"), serial: 300_000 + serial}
		other := own
		other.shop = m.As(apitest.Platform).Merchant("other")
		own.update(storing(usual))
		other.ask(reporting(ownNo, withState("cancelled", 0)), 0)
		pays := step{do: doPay, number: number, says: sale, amount: 120}
		got, _ := own.ask(pays, 0)
		expect(t, "before it is stored", got, result{refusal: conflict})
		own.update(step{number: number, says: sale, byPlatform: true})
		got, _ = own.ask(pays, 0)
		expect(t, "afterwards", got, result{party: stranger})
	}
}

func TestSharedOrderKeepsAReportThatAnUpdateConfirmsAtOneShop(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.seller("").store(order("A", atVersion("1")))
	first, second := w.newSeller(), w.newSeller()
	cancelled := order("A", atVersion("2"), inState("cancelled"))
	first.remember(cancelled)
	first.store(cancelled)
	expect(t, "at another shop", second.latest(order("A", inState("paid"))), "A 80-0 cancelled")
}

func TestOwnersUploadOfAnOwnSaleKeepsTheReportsOfASharedOrder(t *testing.T) {
	t.Parallel()
	ownSale := order("A", soldTo("bea"), costing(70), secondsLater)
	for name, c := range map[string]struct {
		byOwnShop bool
		uploaded  types.OrderPut
		want      string
	}{
		"another sale":             {uploaded: ownSale, want: "A 70-60"},
		"the shared sale":          {uploaded: order("A", inState("shipped")), want: "A 80-60 shipped"},
		"a correction":             {uploaded: merging(ownSale, types.OrderMerge{Correction: true}), want: "A 70-60"},
		"the shop has reported it": {byOwnShop: true, uploaded: ownSale, want: "A 70-60"},
	} {
		s := openSeller(t, nil, nil)
		s.w.seller("").store(order("A"))
		reporter := s
		if !c.byOwnShop {
			reporter = s.w.newSeller()
		}
		reporter.remember(order("A", refunded(60)))
		s.w.must(s.w.owner.PutOrders(s.w.ctx, puts{c.uploaded}))
		expect(t, name, summary(s.stored("A")), c.want)
	}
}

func TestShopsOwnOrderLimitsEveryCopyAlthoughASharedOneIsAlike(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.seller("").store(order("A"))
	reporter, s := w.newSeller(), w.newSeller()
	reporter.remember(order("A", refunded(5)))
	s.store(order("A", refunded(70)))
	expect(t, "at that shop", s.latest(order("A")), "A 80-70")
	expect(t, "at the reporter", reporter.latest(order("A")), "A 80-5")
}
