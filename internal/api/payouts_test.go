package api

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
)

// A payout is asked for, confirmed, and found again by its own position.
func TestPayout(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	ask := types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", Entry: "order_detail", OrderNo: "o1"}
	var asked types.PayoutReceipt
	first := w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", ask, "Idempotency-Key", "k1"), 201, &asked)
	if asked.Status != "AWAITING_SMS" || asked.Position == 0 || asked.ExpiresAt == nil || *asked.Money != cny("12.30") || asked.Phone != "+86****9000" {
		t.Fatalf("asked: %s", first.body)
	}
	again := w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", ask, "Idempotency-Key", "k1"), 201, nil)
	if diff := cmp.Diff(string(first.body), string(again.body)); diff != "" || again.Header.Get("Idempotency-Replayed") != "true" || first.Header.Get("Idempotency-Replayed") != "" {
		t.Errorf("the same key got another answer (replayed %q):\n%s", again.Header.Get("Idempotency-Replayed"), diff)
	}
	code, err := w.inbox.Code(t.Context(), "m1", asked.PayoutNo)
	if err != nil {
		t.Fatal(err)
	}
	wrong := "000000"
	if code == wrong {
		wrong = "111111"
	}
	path := "/v1/merchants/m1/payouts/" + asked.PayoutNo
	w.refusedWith(w.send(asAgent, "POST", path+":confirm", types.Deed{Code: wrong}, "Idempotency-Key", "k2"), 422, "SMS_WRONG")
	var confirmed types.PayoutReceipt
	w.want(w.send(asAgent, "POST", path+":confirm", types.Deed{Code: code}, "Idempotency-Key", "k3"), 200, &confirmed)
	if confirmed.Status != "AUTHORIZED" {
		t.Errorf("confirmed: %+v", confirmed)
	}
	var found types.Payout
	r := w.want(w.send(asOwner, "GET", path, nil), 200, &found)
	if found.Status != "AUTHORIZED" || found.Money != cny("12.30") || found.Customer == "buyer-o1" || found.RequestedBy != "agent/amy" {
		t.Errorf("found: %s", r.body)
	}
	if r.Header.Get("Ledger-Position") == "" {
		t.Error("a read does not say what it holds")
	}
}
