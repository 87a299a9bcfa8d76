package purchase_test

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func waitingOn(number numbering, d details) step {
	return step{do: doWait, number: number, says: d, amount: 120}
}

func TestWaitingPayoutHearsWhatIsStatedUnderEveryNumber(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	part := func(refund, date int) details { return details{buyer, partTotal, refund, "", date} }
	storingUnder := func(number numbering, d details) step { return step{do: doUpdate, number: number, says: d} }
	type steps = []step
	for name, c := range map[string]struct {
		later steps
		paid  bool
	}{
		"a repeated update":                {steps{storing(withRefund(0, 2))}, true},
		"a request's refund":               {steps{reporting(ownNo, withRefund(150, 0))}, false},
		"one that leaves enough":           {steps{reporting(ownNo, withRefund(10, 0))}, true},
		"one that is older than its copy":  {steps{reporting(ownNo, withRefund(150, 2))}, false},
		"one that is older than the order": {steps{reporting(ownNo, withRefund(150, 1))}, true},
		"one that a copy denies":           {steps{reporting(ownNo, withRefund(150, 0)), reporting(ownNo, withRefund(0, 5))}, false},
		"one that an update ends":          {steps{reporting(ownNo, withRefund(150, 0)), storing(withRefund(0, 5))}, true},
		"an update's refund":               {steps{storing(withRefund(150, 0))}, false},
		"a request's lock":                 {steps{reporting(ownNo, withState("locked", 0))}, false},
		"a lock that an update ends":       {steps{reporting(ownNo, withState("locked", 0)), storing(withState("completed", 0))}, true},
		"the whole's refund under a part":  {steps{reporting(part1No, withRefund(150, 0))}, false},
		"a part's refund in a request":     {steps{reporting(part1No, part(90, 0))}, false},
		"a part's refund in an update":     {steps{storingUnder(part1No, part(90, 0))}, false},
		"a part's refund that has ended":   {steps{reporting(part1No, part(90, 0)), storingUnder(part1No, part(0, 1))}, true},
		"a lock under the short number":    {steps{storingUnder(shortNo, withState("locked", 0))}, false},
		"a refund under the short number":  {steps{storingUnder(shortNo, withRefund(150, 0))}, false},
	} {
		for _, number := range []numbering{ownNo, shortNo} {
			copied := details{buyer, 300, 0, "completed", 3}
			s := orderStory{feed: fromPlatform, prefix: "#"}.with(steps{storing(withRefund(0, 2)), waitingOn(number, copied)}, c.later)
			if got := m.play(s)[1]; got.paid() != c.paid {
				t.Errorf("%s, under the %s number: %v", name, number, got)
			}
		}
	}
}

func TestWaitingPayoutKeepsItsLowerTotal(t *testing.T) {
	t.Parallel()
	type steps = []step
	stored, waits := storing(usual), waitingOn(ownNo, details{buyer, 150, omitted, "", 0})
	outcomes{
		"a request's refund":          {steps{stored, waits, reporting(ownNo, details{buyer, 150, 50, "", 0})}, false},
		"a refund that leaves enough": {steps{stored, waits, reporting(ownNo, details{buyer, 150, 20, "", 0})}, true},
		"an update's refund":          {steps{stored, waits, storing(withRefund(50, 0))}, false},
		"a part gets its whole's":     {steps{{do: doWait, number: part1No, says: details{buyer, partTotal, omitted, "", 0}, amount: 20}, storing(withRefund(120, 0))}, true},
	}.check(t, openMarket(t, nil), fromPlatform)
}

func TestOwnersDateOutdatesNoRequest(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	for _, number := range []numbering{ownNo, part1No} {
		got := m.play(orderStory{feed: fromOwner, steps: []step{
			storing(withState("completed", 4)), waitingOn(number, withState("completed", 0)), reporting(ownNo, withState("locked", 1)),
		}})
		expect(t, "under the "+string(number)+" number", got[1], result{refusal: stopped})
	}
}

func TestRetryOrDryRunChangesNothingForAWaitingPayout(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	story := orderStory{feed: fromPlatform}
	m.openShop("shop", story)
	for serial, c := range []struct {
		key  string // "" for a dry run
		paid bool
	}{{"other", false}, {"earlier", true}, {"", true}} {
		p := performance{market: m, orderStory: story, shop: m.As(apitest.Platform).Merchant("shop"), serial: 200_001 + serial}
		locked := types.PayoutRequest{OrderNo: p.number(ownNo), Money: yuan(5), Reason: "quality", Order: new(p.body(withState("locked", 0)))}
		p.codeOf(p.shop.RequestPayout(p.ctx, locked, asAgent, client.WithKey(fmt.Sprint("earlier", serial))))
		p.update(storing(withState("completed", 0)))
		_, waiting := p.ask(waitingOn(ownNo, usual), 0)
		if c.key == "" {
			p.codeOf(p.shop.CheckPayout(p.ctx, locked, asAgent))
		} else {
			p.codeOf(p.shop.RequestPayout(p.ctx, locked, asAgent, client.WithKey(fmt.Sprint(c.key, serial))))
		}
		expect(t, "paid after the key "+c.key, p.finish(waiting).paid(), c.paid)
	}
}

func TestLaterRowOfABatchLimitsAWaitingPayout(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	story := orderStory{feed: fromPlatform}
	m.openShop("shop", story)
	for refund, paid := range map[int]bool{10: true, 150: false} {
		p := performance{market: m, orderStory: story, shop: m.As(apitest.Platform).Merchant("shop"), serial: 200_000 + refund}
		p.update(storing(usual))
		row := func(amount, refund, date int, reason string) types.BatchRequest {
			order := p.body(details{buyer, wholeTotal, refund, "completed", date})
			return types.BatchRequest{PayoutRequest: types.PayoutRequest{OrderNo: p.number(ownNo), Money: yuan(amount), Reason: reason, Order: &order}}
		}
		done, err := p.shop.Batch(p.ctx, []types.BatchRequest{row(120, 0, 3, "quality"), row(5, refund, 4, "shipping")}, asAgent)
		p.check(err)
		got := done.Value[0]
		expect(t, fmt.Sprint("paid before a refund of ", refund), got.Problem == nil && p.finish(got.PayoutNo).paid(), paid)
	}
}
