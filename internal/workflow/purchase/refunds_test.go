package purchase_test

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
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
