package purchase_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/projections/exposure"
)

func (w *world) wantRefunded(no string, want int) {
	w.t.Helper()
	o, err := w.agent.Order(w.ctx, no)
	w.check(err)
	if o.Refunded != yuan(want) {
		w.t.Errorf("%s has %s refunded, want %d", no, o.Refunded.Amount, want)
	}
}

func TestRefundOfAPartIsRecordedOnce(t *testing.T) {
	t.Parallel()
	w := open(t)
	refund := types.Refund{Money: yuan(30), Reference: "r1"}
	w.must(w.platform.ObserveRefund(w.ctx, "part", refund))
	w.put("main", sale("a", listing("part")))
	w.must(w.platform.ObserveRefund(w.ctx, "main", refund))
	w.wantRefunded("main", 30)
}

func TestRefundThatARequestStatesOutlastsThatOfAPart(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("part", sale("a", refunded(35), atVersion("1")))
	w.put("main", sale("a", listing("part"), atVersion("1")))
	w.state("main", sale("a", refunded(20)))
	w.put("part", sale("a", refunded(0), atVersion("2")))
	w.wantRefunded("main", 20)
}

func TestRefundedStateWarnsOfAPayout(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.put("a", sale("a"))
	w.must(w.agent.RequestPayout(w.ctx, types.PayoutRequest{OrderNo: "a", Money: yuan(5), Reason: "quality"}))
	w.put("a", sale("a", inState("refunded")))
	o, err := w.As(apitest.Owner).Merchant("m1").Order(w.ctx, "a")
	if err != nil || len(o.Suspicions) != 1 {
		t.Errorf("got %+v, %v", o.Suspicions, err)
	}
}

func TestOrdersInAnotherCurrencyAreCounted(t *testing.T) {
	t.Parallel()
	w := open(t)
	dollars := func(o *types.OrderFacts) { o.Total.Currency = "USD" }
	stored, err := w.platform.PutOrders(w.ctx, []types.OrderPut{{OrderNo: "a", OrderFacts: sale("a")}, {OrderNo: "b", OrderFacts: sale("b", dollars)}})
	if err != nil || stored.OtherCurrency != 1 {
		t.Errorf("got %+v, %v", stored, err)
	}
}

// warnings lists the refunded amount of each of a purchase's warnings.
func (w *world) warnings(no string) string {
	w.t.Helper()
	w.check(w.seller("m1").Reader.WaitForTail(w.ctx, exposure.Name))
	o, err := w.owner.Order(w.ctx, no)
	w.check(err)
	var amounts []string
	for _, warning := range o.Suspicions {
		amounts = append(amounts, warning.Refunded.Amount)
	}
	return strings.Join(amounts, " ")
}

func TestWhichUpdatesWarnOfAPayout(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{OrderStates: map[string]string{"R7": domain.OrderRefunded}})
	s := w.seller("m1")
	for _, c := range []struct {
		updates puts
		want    string
	}{
		{puts{order("unchanged")}, ""},
		{puts{order("growing", refunded(10)), order("growing", refunded(30))}, "10.00 30.00"},
		{puts{order("shrinking", refunded(30)), order("shrinking", refunded(10), atVersion("2"))}, "30.00"},
		{puts{merging(order("row"), types.OrderMerge{Refunds: []types.Refund{{Money: yuan(10), Reference: "r1"}}})}, "10.00"},
		{puts{order("own-word", inState("R7"))}, "80.00"},
		{puts{order("closed", inState("shipped")), order("closed", inState("交易关闭"))}, "80.00"},
		{puts{order("cancelled", inState("cancelled"))}, ""},
		{puts{order("dearer", costing(90), refunded(88))}, "88.00"},
		{puts{order("foreign", refunded(10), inDollars)}, ""},
	} {
		no := c.updates[0].OrderNo
		s.store(order(no))
		w.hold(no, 5)
		for _, update := range c.updates {
			s.store(update)
		}
		expect(t, no, w.warnings(no), c.want)
	}
	expect(t, "failed checks", s.log.String(), "")

	expect(t, "a payout on an order that is not stored", w.request(types.PayoutRequest{OrderNo: "unstored", Order: new(sale("a")), Money: yuan(5), Reason: "quality"}), "")
	s.connect(nil)
	w.must(s.Refetch(w.ctx, "m1", "unstored", today))
	expect(t, "unstored", w.warnings("unstored"), "")
}

func TestRecordedRefundWarnsOfAPayoutOnAPart(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.seller("m1")
	s.store(order("PART"))
	w.hold("PART", 5)
	s.store(order("MAIN", listing("PART", "UNUSED")), order("UNUSED"))
	no, err := s.RefundedOrder(w.ctx, "m1", "PART", "r1")
	w.check(err)
	expect(t, "the order of a new refund", no, "MAIN")
	w.must(w.platform.ObserveRefund(w.ctx, "MAIN", types.Refund{Money: yuan(30), Reference: "r1"}))
	expect(t, "warnings", w.warnings("MAIN"), "30.00")
}
