package api

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

// A customer is one person however the account is written, and a phone one phone. What is
// no phone is refused where it is typed.
func TestOnePerson(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const m = "/v1/merchants/m1"
	for i, customer := range []string{"buyer-7", "Buyer-7 ", "\uff42uyer-7"} {
		no := "p" + number(int64(i))
		w.want(w.send(asPlatform, "PUT", m+"/orders/"+no, types.OrderFacts{State: "completed", Customer: customer, Total: cny("300.00")}), 204, nil)
		r := w.send(asOwner, "POST", m+"/payouts", types.PayoutRequest{Money: cny("3.00"), Reason: "shipping", OrderNo: no, Customer: customer}, "Idempotency-Key", no)
		if i == 0 {
			w.want(r, 201, nil)
		} else {
			w.refusedWith(r, 422, "DUPLICATE_SUSPECTED")
		}
	}
	for _, phone := range []string{"abc", "1.38E+10", "1380013800"} {
		w.refusedWith(w.send(asOwner, "PUT", m+"/phone", types.Phone{Phone: phone}), 400, "INVALID_REQUEST")
		w.refusedWith(w.send(asOwner, "POST", m+"/agents", types.Operator{ID: "bob", Phone: phone}), 400, "INVALID_REQUEST")
	}
	var changed types.Changed
	w.want(w.send(asOwner, "PUT", m+"/phone", types.Phone{Phone: "138-0013-8000"}), 200, &changed)
	if len(changed.Events) != 0 {
		t.Errorf("the same phone, written otherwise, is a change: %+v", changed.Events)
	}
	register := func(merchant, zone, phone string) reply {
		return w.send(asPlatform, "PUT", "/v1/merchants/"+merchant, types.MerchantPut{
			Profile: types.MerchantProfile{Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: zone, Currency: "CNY", Policy: "standard"},
			Owner:   &types.Operator{ID: "boss", Phone: phone},
		}, "Idempotency-Key", "register")
	}
	w.want(register("m2", "Europe/Paris", "06 12 34 56 78"), 200, nil)
	w.refusedWith(register("m3", "Asia/Shanghai", "06 12 34 56 78"), 400, "INVALID_REQUEST")
}
