package purchase_test

import (
	"cmp"
	"context"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/purchase"
)

// move is a step at a performance's shop, or at the shop "other", which has made the shared sale.
type move struct {
	other bool
	step
}

// playMoves returns the number of the first payout that waits, or "".
func (p performance) playMoves(moves []move) (waiting string) {
	for _, move := range moves {
		at := p
		if move.other {
			at.shop = p.As(apitest.Platform).Merchant("other")
		}
		if move.isUpdate() {
			at.update(move.step)
			continue
		}
		_, no := at.ask(move.step, 0)
		waiting = cmp.Or(waiting, no)
	}
	return waiting
}

func TestAnotherShopsRequestDoesNotLimitAnOwnSale(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	story := orderStory{feed: forAllShops, steps: []step{{number: part1No}}} // so that updates list the parts
	m.openShop("own", story)
	m.openShop("other", story)
	says := func(who party, total, refund int, state string) details { return details{who, total, refund, state, 0} }
	refund, stop, part := says(buyer, wholeTotal, 150, ""), says(buyer, wholeTotal, omitted, "cancelled"), says(buyer, partTotal, 90, "")
	sale, dearSale := says(stranger, 150, omitted, ""), says(stranger, 300, omitted, "")
	reports := func(number numbering, d details) move {
		return move{step: step{do: doRefuse, number: number, says: d, amount: 1}}
	}
	other := func(number numbering, d details) move { return move{true, reports(number, d).step} }
	updates := func(number numbering, d details) move { return move{step: step{do: doUpdate, number: number, says: d}} }
	waits := func(number numbering, d details) move {
		return move{step: step{do: doWait, number: number, says: d, amount: 120}}
	}
	shared, storedPart := says(buyer, wholeTotal, omitted, ""), updates(part1No, says(buyer, partTotal, 0, ""))
	refundedSale, takesOver := says(stranger, 150, 10, ""), move{true, step{do: doUpdate, number: ownNo, says: shared, byPlatform: true}}
	stoppedSale := says(stranger, 150, omitted, "cancelled")
	type moves = []move
	serial := 300_000
	for name, c := range map[string]struct {
		moves moves
		paid  bool
	}{
		"a refund before the request":         {moves{other(ownNo, refund), waits(ownNo, sale)}, true},
		"a stop before the request":           {moves{other(ownNo, stop), waits(ownNo, sale)}, true},
		"a refund before a part's request":    {moves{other(ownNo, refund), waits(part1No, sale)}, true},
		"a refund while it waits":             {moves{waits(ownNo, sale), other(ownNo, refund)}, true},
		"a stop while a dearer sale waits":    {moves{waits(ownNo, dearSale), other(ownNo, stop)}, true},
		"a part's refund while it waits":      {moves{storedPart, waits(ownNo, sale), other(part1No, part)}, true},
		"a refund and a repeated update":      {moves{waits(ownNo, sale), other(ownNo, refund), updates(ownNo, shared)}, true},
		"a refund after the sale's own":       {moves{reports(ownNo, refundedSale), waits(ownNo, sale), other(ownNo, refund)}, true},
		"the shared sale, before":             {moves{other(ownNo, refund), waits(ownNo, shared)}, false},
		"the shared sale, while it waits":     {moves{waits(ownNo, says(buyer, 300, omitted, "")), other(ownNo, stop)}, false},
		"the shop's own report, before":       {moves{reports(ownNo, refund), waits(ownNo, sale)}, false},
		"that report, and another shop's":     {moves{reports(ownNo, refund), other(ownNo, says(buyer, wholeTotal, 160, "")), waits(ownNo, sale)}, false},
		"that report, and the sale's own":     {moves{reports(ownNo, refund), waits(ownNo, refundedSale)}, false},
		"the other's, and the sale's own":     {moves{other(ownNo, refund), waits(ownNo, refundedSale)}, true},
		"the other shop takes its order over": {moves{waits(ownNo, refundedSale), takesOver}, true},
		"that, and the sale's refund":         {moves{waits(ownNo, refundedSale), takesOver, reports(ownNo, says(stranger, 150, 100, ""))}, false},
		"a small sale under a part":           {moves{other(ownNo, refund), waits(part1No, says(stranger, partTotal, omitted, ""))}, false},
		"its refund under a part":             {moves{reports(part1No, says(stranger, 150, 40, "")), waits(part1No, sale)}, false},
		"its stop under a part":               {moves{reports(part1No, stoppedSale), waits(part1No, sale)}, false},
		"that stop while it waits":            {moves{waits(part1No, sale), reports(part1No, stoppedSale)}, false},
		"that refund while it waits":          {moves{waits(part1No, sale), reports(part1No, says(stranger, 150, 40, ""))}, false},
		"that refund behind the whole's":      {moves{updates(ownNo, says(buyer, wholeTotal, 60, "")), waits(part1No, sale), reports(part1No, says(stranger, 150, 40, ""))}, false},
		"the whole's refund leaves enough":    {moves{updates(ownNo, says(buyer, wholeTotal, 60, "")), waits(part1No, sale)}, true},
		"a stop under another part":           {moves{waits(part1No, sale), reports(part2No, stoppedSale)}, true},
		"the whole's refund, under a part":    {moves{updates(ownNo, refund), waits(part1No, dearSale)}, false},
		"the shop's stop of the whole":        {moves{reports(ownNo, stop), waits(part1No, sale)}, false},
		"a refund that the shop denies":       {moves{other(ownNo, refund), reports(ownNo, says(buyer, wholeTotal, 0, "")), waits(ownNo, sale)}, true},
		"that report, and an update":          {moves{reports(ownNo, refund), updates(ownNo, shared), waits(ownNo, sale)}, false},
		"the sale's refund while it waits":    {moves{waits(ownNo, sale), reports(ownNo, says(stranger, 150, 100, ""))}, false},
		"that refund behind another shop's":   {moves{waits(ownNo, sale), other(ownNo, refund), reports(ownNo, says(stranger, 150, 100, ""))}, false},
		"its part's refund while it waits":    {moves{waits(ownNo, sale), reports(part1No, says(stranger, partTotal, 90, ""))}, false},
		"an update's refund while it waits":   {moves{waits(ownNo, sale), updates(ownNo, refund)}, false},
		"an update confirms the other's too":  {moves{waits(ownNo, sale), other(ownNo, refund), updates(ownNo, refund)}, false},
	} {
		serial++
		own := performance{market: m, orderStory: story, shop: m.As(apitest.Platform).Merchant("own"), serial: serial}
		own.update(updates(ownNo, shared).step)
		waiting := own.playMoves(c.moves)
		expect(t, "paid after "+name, waiting != "" && own.finish(waiting).paid(), c.paid)
	}
}

func TestOwnersUploadOfAnOwnSaleTakesOverNoOtherShopsReport(t *testing.T) {
	t.Parallel()
	ownSale := order("A", soldTo("bea"), costing(70), secondsLater)
	for name, c := range map[string]struct {
		byOwnShop bool
		uploaded  types.OrderPut
		want      string
	}{
		"another sale":             {uploaded: ownSale, want: "A 70-0"},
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

func TestEachWaitingPayoutKeepsItsAccountBesideAReport(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	story := orderStory{feed: forAllShops}
	m.openShop("own", story)
	m.openShop("other", story)
	own := performance{market: m, orderStory: story, shop: m.As(apitest.Platform).Merchant("own"), serial: 300_000}
	other := own
	other.shop = m.As(apitest.Platform).Merchant("other")
	own.update(step{number: ownNo, says: usual})
	_, before := own.ask(step{do: doWait, number: ownNo, says: details{stranger, 150, omitted, "", 0}, amount: 20}, 0)
	other.update(step{number: ownNo, says: usual, byPlatform: true})
	_, after := own.ask(step{do: doWait, number: ownNo, says: details{party{"Y", "B"}, 150, 10, "", 0}, amount: 30}, 1)
	expect(t, "the earlier payout", own.finish(before), result{party: stranger})
	expect(t, "the later payout", own.finish(after), result{party: party{"Y", "B"}})
}

func TestShopsOwnOrderLimitsEveryCopyAlthoughASharedOneIsAlike(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.seller("").store(order("A"))
	reporter, s := w.newSeller(), w.newSeller()
	reporter.remember(order("A", refunded(5)))
	s.store(order("A", refunded(70)))
	expect(t, "at that shop", s.latest(order("A", soldTo("bea"))), "A 80-70")
	expect(t, "at the reporter", reporter.latest(order("A")), "A 80-5")
}

func TestAnotherShopsReportIsHiddenOnlyWhileNothingButOwnSalesWait(t *testing.T) {
	t.Parallel()
	w := open(t)
	s, amount := w.seller("m1"), 10
	refundAt := func(f purchase.Finder, merchant, no string) int64 {
		facts, err := f.OfPayout(w.ctx, merchant, no)
		w.check(err)
		return facts.Refunded.Minor
	}
	for no, c := range map[string]struct {
		waitFor []string
		refund  int64
	}{
		"none":   {nil, 5_00},
		"shared": {[]string{"buyer-a"}, 5_00},
		"own":    {[]string{"bea"}, 0},
		"both":   {[]string{"bea", "buyer-a"}, 5_00},
	} {
		w.seller("").store(order(no))
		for i, customer := range c.waitFor {
			q := stating(no, order(no, soldTo(customer)).OrderFacts)
			q.Reason, q.Money = []string{"quality", "shipping"}[i], yuan(amount)
			amount++ // or it would be a suspected duplicate
			w.must(w.platform.RequestPayout(w.ctx, q, asOwner))
		}
		w.newSeller().remember(order(no, refunded(5)))
		expect(t, no, refundAt(s.Finder, "m1", no), c.refund)
		expect(t, no+" without a merchant, which has no stream to read", refundAt(purchase.Finder{Orders: s.Orders}, "", no), 5_00)
	}
}

// storeWithoutReports has the methods that a program may have forwarded to an orders.File before that kept reports.
type storeWithoutReports interface {
	purchase.Store
	PlatformOrder(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)
	WithCorrections(ctx context.Context, merchant string, stated *domain.OrderFacts, now time.Time, policy *domain.Policy) (*domain.OrderFacts, error)
}

func TestOwnSaleIsDecidedAsStatedInAStoreWithoutReports(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.seller("").store(order("A", refunded(70)))
	s := w.newSeller()
	s.Orders = struct{ storeWithoutReports }{w.file()}
	expect(t, "an own sale", s.latest(order("A", soldTo("bea"))), "A 80-0")
	expect(t, "the shared sale", s.latest(order("A")), "A 80-70")
}
