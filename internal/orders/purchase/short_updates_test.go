package purchase_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/orders"
)

func asking(no string, order types.OrderFacts) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: no, Order: &order, Money: yuan(20), Reason: "quality"}
}

func TestPayoutIsNotPaidAgainUnderItsShortNumber(t *testing.T) {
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
		"5": {"buyer-5", func(no string) { w.put(no, sale(no, soldTo("a nickname"))) }, soldTo("a nickname")},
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

func TestSaleIsNotPaidAgainUnderItsOtherSpelling(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{DuplicateMinutes: 60})
	for no, c := range map[string]struct{ first, second string }{"1": {"1", "#1"}, "2": {"#2", "2"}} {
		w.put("#"+no, sale(no))
		w.must(w.platform.RequestPayout(w.ctx, asking(c.first, sale(no, costing(70))), asOwner))
		again := asking(c.second, sale(no))
		again.Money = yuan(19)
		expect(t, c.second, w.codeOf(w.platform.CheckPayout(w.ctx, again, asOwner)), "DUPLICATE_SUSPECTED")
	}
}

func TestUpdatesUnderEitherSpellingReachAWaitingPayout(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{OrderStatesDenied: []string{"cancelled"}})
	for no, c := range map[string]struct {
		updated string
		update  change
		want    string
	}{
		"1": {"1", inState("cancelled"), "ORDER_STATE_FORBIDDEN"},
		"2": {"#2", inState("cancelled"), "ORDER_STATE_FORBIDDEN"},
		"3": {"3", paidTo(otherAccount), "PAYEE_NOT_ON_ORDER"},
		"4": {"#4", paidTo(otherAccount), "PAYEE_NOT_ON_ORDER"},
		"5": {"#5", inState("shipped"), ""},
	} {
		w.put("#"+no, sale(no, paidTo(account), atVersion("5")))
		waiting, err := w.platform.RequestPayout(w.ctx, asking(no, sale(no, paidTo(account))), asOwner)
		w.check(err)
		w.put(c.updated, sale(no, paidTo(account), c.update, atVersion(map[bool]string{true: "2", false: "6"}[c.updated == no])))
		expect(t, c.updated, w.confirm(waiting.Value.PayoutNo), c.want)
	}
}

func TestLongOrderLimitsACopyUnderItsShortNumber(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{OrderPercentMax: testpolicy.Plain("CNY").OrderPercentMax})
	w.put("#1", sale("a", costing(10), paidTo(account)))
	expect(t, "another account", w.request(asking("1", sale("a", paidTo(otherAccount)))), conflict)
	expect(t, "20.00 of a stated 80.00", w.request(asking("1", sale("a", paidTo(account)))), overLimit)
}

func TestShortNumberKeepsItsUpdatesAndReports(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	s := w.seller("m1")
	s.store(order("#1", refunded(70)), order("#2"), order("#3"))
	w.must(w.platform.RequestPayout(w.ctx, asking("1", sale("a")), asOwner))
	w.state("2", sale("a", refunded(5), listing("P")))
	_, _ = w.platform.CheckPayout(w.ctx, asking("3", sale("a", refunded(5))), asOwner) // only what it leaves behind matters
	s.store(order("1", costing(90), refunded(0)), order("2", listing("P")), order("3"))
	expect(t, "a part that both have listed", s.lookUp("P"), "2")
	for no, want := range map[string]string{"#1": "#1 80-70", "1": "1 90-0", "#2": "#2 80-5", "2": "2 80-5", "3": "3 80-0"} {
		expect(t, no, summary(s.stored(no)), want)
	}
}

func TestRefundAndStopOfASecondCopyOfTheSaleCount(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	for name, c := range map[string]struct {
		long, short []change
		want        string
	}{
		"a refund":         {nil, []change{refunded(75)}, "80-75"},
		"a smaller refund": {[]change{refunded(9)}, []change{refunded(5)}, "80-9"},
		"a stop":           {[]change{inState("paid")}, []change{inState("cancelled")}, "80-0 cancelled"},
		"no stop":          {[]change{inState("paid")}, []change{inState("shipped")}, "80-0 paid"},
		"its own stop":     {[]change{inState("cancelled")}, []change{inState("locked")}, "80-0 cancelled"},
		"another customer": {nil, []change{refunded(75), soldTo("bea")}, "80-0"},
		"another total":    {nil, []change{refunded(75), costing(90)}, "80-0"},
		"no customers":     {[]change{soldTo("")}, []change{refunded(75), soldTo("")}, "80-0"},
	} {
		s := w.seller("m1")
		no := strings.ReplaceAll(name, " ", "-")
		s.store(order("#"+no, c.long...), order(no, c.short...))
		facts, err := s.OfPayout(w.ctx, s.merchant, "#"+no)
		w.check(err)
		expect(t, name, summary(facts), "#"+no+" "+c.want)

		no += "-reversed"
		s.store(order(no, c.long...), order("#"+no, c.short...))
		facts, err = s.OfPayout(w.ctx, s.merchant, no)
		w.check(err)
		expect(t, no, summary(facts), no+" "+c.want)
	}
}

func TestReportOutlastsTheOtherSpellingThatItRepeats(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	for name, c := range map[string]struct {
		own, twin, stated string
		limit             change
		want              string
	}{
		"a refund":          {"1", "#1", "1", refunded(70), "1 80-70"},
		"a stop":            {"2", "#2", "2", inState("cancelled"), "2 80-0 cancelled"},
		"under the longer":  {"#3", "3", "#3", refunded(70), "#3 80-70"},
		"under its part":    {"4", "#4", "4-1", refunded(70), "4 80-70"},
		"nothing to repeat": {"5", "#5", "5", refunded(0), "5 80-0"},
	} {
		s := w.seller("m1")
		s.store(order(c.own, listing(c.own+"-1")), order(c.twin, c.limit))
		s.remember(order(c.stated, c.limit))
		s.store(order(c.twin, soldTo("bea")))
		expect(t, name, summary(s.stored(c.own)), c.want)
	}
}

// confirm enters a waiting payout's code, and returns the refusal's code or "".
func (w *world) confirm(payoutNo string) string {
	w.t.Helper()
	code, err := w.Code(w.ctx, payoutNo)
	w.check(err)
	return w.codeOf(w.owner.Confirm(w.ctx, payoutNo, code))
}

func TestEarlyRefundUnderAShortNumberBlocksItsLongOrder(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("#9901", sale("9901"))
	w.put("#9902", sale("9902"))
	w.must(w.file().Merge(w.ctx, "m1", orders.Patch{
		Facts: domain.OrderFacts{ID: "9901", Total: domain.Money{Currency: "CNY"}}, Keep: []string{"total", "state", "refunded"}, Refunds: map[string]int64{"r": 10_00},
	}))
	expect(t, "the same digits", w.verdict("#9901"), "ORDER_STATE_FORBIDDEN")
	expect(t, "another order", w.verdict("#9902"), "")
	w.put("9901", sale("another"))
	expect(t, "once the short order has arrived", w.verdict("#9901"), "")
}
