package purchase_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// A payout waits with a copy of version 3 that has overruled its order. Any two statements follow.
func TestLawsOfAWaitingCopy(t *testing.T) {
	t.Parallel()
	const copyDate = 3
	m := openMarket(t, nil)
	harmless := details{buyer, wholeTotal, 10, "completed", 0}
	for _, c := range []struct{ stored, forbids details }{
		{details{buyer, wholeTotal, 190, "", 0}, details{buyer, wholeTotal, 150, "", 0}},
		{details{buyer, wholeTotal, omitted, "cancelled", 0}, details{buyer, wholeTotal, omitted, "locked", 0}},
	} {
		var statements []step
		for _, says := range []details{harmless, c.forbids} {
			for _, says.date = range []int{0, copyDate - 1, copyDate, copyDate + 1} {
				statements = append(statements, step{do: doUpdate, number: ownNo, says: says}, step{do: doRefuse, number: ownNo, says: says, amount: 1})
			}
		}
		counts := func(s step) bool { return s.says.refund != harmless.refund && s.says.date != copyDate-1 }
		ends := func(second, first step) bool {
			outranked := first.do == doUpdate && second.do == doRefuse && first.says.date == 0
			newer := second.says.date > max(copyDate, first.says.date)
			endsLock := first.says.state == "locked" && second.says.date == 0
			return second.says.refund == harmless.refund && !outranked && (newer || endsLock)
		}
		start := []step{{do: doUpdate, number: ownNo, says: c.stored}, {do: doWait, number: ownNo, says: details{buyer, wholeTotal, 0, "completed", copyDate}, amount: 120}}
		for _, first := range statements {
			for _, second := range statements {
				s := orderStory{feed: fromPlatform, steps: append(slices.Clip(start), first, second)}
				late := first.do == doUpdate && second.says.date != 0 && second.says.date < first.says.date
				mustRefuse := counts(first) && !ends(second, first) || counts(second) && !late
				mustPay := first.do == doRefuse && second.do == doRefuse && !counts(first) && !counts(second)
				if got := m.play(s)[1]; got.paid() && mustRefuse || !got.paid() && mustPay {
					t.Errorf("%v: %v", s, got)
				}
			}
		}
	}
}

func TestPlatformsTotalLimitsAWaitingCopyUnlessItIsARepeat(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	stored := details{buyer, wholeTotal, omitted, "completed", 0}
	for feed, paid := range map[feed]bool{fromOwner: false, fromPlatform: true} {
		got := m.play(orderStory{feed: feed, steps: []step{
			{do: doUpdate, number: ownNo, says: stored},
			{do: doWait, number: ownNo, says: details{buyer, 300, 0, "completed", 0}, amount: 250},
			{do: doUpdate, number: ownNo, says: stored, byPlatform: true},
		}})
		expect(t, "paid on an order of the "+string(feed), got[1].paid(), paid)
	}
}

func TestRetryOrDryRunChangesNothingForAWaitingCopy(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	story := orderStory{feed: fromPlatform}
	m.openShop("shop", story)
	type request struct {
		key          string // "" for a dry run
		refund, date int
	}
	earlier, waits := request{"earlier", 190, 0}, request{"waits", 0, 3}
	for serial, c := range []struct {
		name string
		then []request
		paid bool
	}{
		{"its retry after a refund", []request{{"other", 150, 0}, waits}, false},
		{"the retry of an earlier request", []request{earlier}, true},
		{"a dry run", []request{{"", 150, 0}}, true},
	} {
		p := performance{market: m, orderStory: story, shop: m.As(apitest.Platform).Merchant("shop"), serial: 200_001 + serial}
		p.update(step{number: ownNo, says: details{buyer, wholeTotal, 190, "", 0}})
		numbers := map[request]string{}
		for _, r := range append([]request{earlier, waits}, c.then...) {
			order := p.body(details{buyer, wholeTotal, r.refund, "completed", r.date})
			q := types.PayoutRequest{OrderNo: p.number(ownNo), Money: yuan(120), Reason: "quality", Order: &order}
			if r.key == "" {
				p.codeOf(p.shop.CheckPayout(p.ctx, q, asAgent))
				continue
			}
			response, err := p.shop.RequestPayout(p.ctx, q, asAgent, client.WithKey(fmt.Sprint(r.key, serial)))
			p.codeOf(nil, err)
			numbers[r] = response.Value.PayoutNo
		}
		expect(t, "paid after "+c.name, p.finish(numbers[waits]).paid(), c.paid)
	}
}

func TestLaterRowOfABatchLimitsAWaitingCopy(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	story := orderStory{feed: fromPlatform}
	m.openShop("shop", story)
	for refund, paid := range map[int]bool{10: true, 150: false} {
		p := performance{market: m, orderStory: story, shop: m.As(apitest.Platform).Merchant("shop"), serial: 200_000 + refund}
		p.update(step{number: ownNo, says: details{buyer, wholeTotal, 190, "", 0}})
		row := func(amount, refund, date int, reason string) types.BatchRequest {
			order := p.body(details{buyer, wholeTotal, refund, "completed", date})
			return types.BatchRequest{PayoutRequest: types.PayoutRequest{OrderNo: p.number(ownNo), Money: yuan(amount), Reason: reason, Order: &order}}
		}
		done, err := p.shop.Batch(p.ctx, []types.BatchRequest{row(120, 0, 3, "quality"), row(5, refund, 4, "shipping")}, asAgent)
		p.check(err)
		expect(t, fmt.Sprint("paid before a refund of ", refund), p.finish(done.Value[0].PayoutNo).paid(), paid)
	}
}
