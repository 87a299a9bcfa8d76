package purchase_test

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func asking(no string, order types.OrderFacts) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: no, Order: &order, Money: yuan(20), Reason: "quality"}
}

func TestRespelledPayoutIsNotPaidAgainUnderItsShortNumber(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{DuplicateMinutes: 60})
	for no, c := range map[string]struct {
		storedFor string
		meanwhile func(no string)
		again     change
	}{
		"1": {"buyer-1", func(no string) { w.put(no, sale(no)) }, costing(80)},
		"2": {"buyer-2", func(no string) { w.upload(w.platform, no, sale(no)) }, costing(80)},
		"3": {"a nickname", func(string) {}, costing(70)},
		"4": {"", func(no string) { w.put("#"+no, sale(no, soldTo(""), costing(70))) }, costing(80)},
	} {
		w.put("#"+no, sale(no, soldTo(c.storedFor)))
		w.must(w.platform.RequestPayout(w.ctx, asking(no, sale(no)), asOwner))
		c.meanwhile(no)
		again := asking(no, sale(no, c.again))
		again.Money = yuan(19)
		expect(t, no, w.codeOf(w.platform.CheckPayout(w.ctx, again, asOwner)), "DUPLICATE_SUSPECTED")
	}
	expect(t, "a stranger", w.codeOf(w.platform.CheckPayout(w.ctx, asking("4", sale("stranger", secondsLater)), asOwner)), "")
}

func TestSaleOfACustomerWithTwoNamesIsNotPaidUnderBothSpellings(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{DuplicateMinutes: 60})
	for no, c := range map[string]struct {
		stated change
		want   string
	}{"1": {costing(80), "DUPLICATE_SUSPECTED"}, "2": {costing(70), ""}, "3": {secondsLater, ""}} {
		w.put("#"+no, sale(no, soldTo("nickname-"+no)))
		w.must(w.owner.RequestPayout(w.ctx, types.PayoutRequest{OrderNo: "#" + no, Money: yuan(19), Reason: "quality"}))
		expect(t, no, w.codeOf(w.platform.CheckPayout(w.ctx, asking(no, sale(no, c.stated)), asOwner)), c.want)
	}
}

func TestUpdateUnderAShortNumberReachesTheOrderThatRequestsUsed(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	s := w.seller("m1")
	s.store(order("#5"), order("5"))
	for _, no := range []string{"1", "2", "3", "4", "5", "6"} {
		s.store(order("#" + no))
	}
	for _, no := range []string{"1", "4", "#5", "6"} {
		w.must(w.platform.RequestPayout(w.ctx, asking(no, sale("a")), asOwner))
	}
	w.state("2", sale("a", refunded(5)))
	cancelled := inState("cancelled")
	s.store(order("1", cancelled), order("2", cancelled), order("3", cancelled), order("4", cancelled, soldTo("bea"), secondsLater),
		order("5", cancelled), order("6", cancelled), order("#6"))
	for no, why := range map[string]string{"1": "it has a payout", "2": "it has a report"} {
		expect(t, why, s.stored("#"+no).State, "cancelled")
		expect(t, why+", and no second order", s.stored(no) == nil, true)
	}
	for no, why := range map[string]string{"3": "no request used it", "4": "another sale", "5": "an order of its own", "6": "the source has both"} {
		expect(t, why, s.stored("#"+no).State+"/"+s.stored(no).State, "/cancelled")
	}
}
