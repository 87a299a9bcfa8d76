package api

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// TestLateFacts: a message about an order that was overtaken changes nothing, whether it
// comes by itself or with a request.
func TestLateFacts(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	at := clocktest.Now().Add(-time.Hour).UTC().Truncate(time.Second)
	now, before := at, at.Add(-time.Minute)
	for _, tt := range []struct {
		order        string
		newer, older types.OrderFacts
	}{
		{"by-version", types.OrderFacts{Version: "10"}, types.OrderFacts{Version: "9"}},
		{"by-time", types.OrderFacts{ChangedAt: &now}, types.OrderFacts{ChangedAt: &before}},
	} {
		for _, f := range []*types.OrderFacts{&tt.newer, &tt.older} {
			f.State, f.Customer, f.Total, f.PlacedAt = "completed", "li", cny("80.00"), &before
		}
		tt.newer.State = "已取消"
		path := "/v1/merchants/m1/orders/" + tt.order
		w.want(w.send(asPlatform, "PUT", path, tt.newer), 204, nil)
		w.want(w.send(asPlatform, "PUT", path, tt.older), 204, nil)
		ask := types.PayoutRequest{Money: cny("5.00"), Reason: "shipping", OrderNo: tt.order}
		w.refusedWith(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", ask, "Idempotency-Key", tt.order), 422, "ORDER_STATE_FORBIDDEN")
		ask.Order = &tt.older
		w.refusedWith(w.send(asPlatform, "POST", "/v1/merchants/m1/payouts", ask, "Idempotency-Key", tt.order+"-stated", "Amends-Actor", "agent/amy"), 422, "ORDER_STATE_FORBIDDEN")
	}
}

// TestOneNumberTwoShops: shops count their orders alike.
func TestOneNumberTwoShops(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.openAs("m2", "chief", "ann")
	for merchant, total := range map[string]string{"m1": "80.00", "m2": "90.00"} {
		w.want(w.send(asPlatform, "PUT", "/v1/merchants/"+merchant+"/orders/1001", types.OrderFacts{Customer: "of-" + merchant, Total: cny(total)}), 204, nil)
	}
	for merchant, total := range map[string]string{"m1": "80.00", "m2": "90.00"} {
		var o types.Order
		if r := w.want(w.send(asPlatform, "GET", "/v1/merchants/"+merchant+"/orders/1001", nil), 200, &o); o.Paid == nil || *o.Paid != cny(total) {
			t.Errorf("the order of %s: %s", merchant, r.body)
		}
	}
}
