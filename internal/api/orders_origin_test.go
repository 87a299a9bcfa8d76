package api

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// An account that the owner uploads counts as typed by staff, and the upload is an event.
func TestUploadedAccounts(t *testing.T) {
	t.Parallel()
	w := payeeShop(t, func(*domain.Policy) {})
	w.orderOf("replaced", "c1", ownAccount)
	w.orderOf("customer-replaced", "bank:6222020000005555, Al", "")
	w.want(w.send(asPlatform, "PUT", "/v1/merchants/m1/order-uploads", types.OrderUploads{Allowed: true}), 200, nil)
	for _, c := range []struct{ no, customer, payee, origin, status string }{
		{"replaced", "c1", friendAccount, "replaced", "AWAITING_SMS"},
		{"customer-replaced", "bank:6222020000005555, Al", friendAccount, "replaced", "AWAITING_SMS"},
		{"added", "c2", ownAccount, "added", "AUTHORIZED"},
		{"customer-added", "bank:6222020000006666, Bo", "", "added", "AUTHORIZED"},
	} {
		before := w.tail()
		order := types.OrderPut{OrderNo: c.no, OrderFacts: types.OrderFacts{Customer: c.customer, Payee: c.payee, Total: cny("100.00")}}
		w.want(w.send(asOwner, "POST", "/v1/merchants/m1/orders", types.OrdersPut{Orders: []types.OrderPut{order}}), 200, nil)
		if w.tail() == before {
			t.Errorf("%s: the upload left no event", c.no)
		}
		if r := w.recordOf(w.requestTo(asOwner, c.no, types.PayoutRequest{OrderNo: c.no})); r.PayeeOrigin != c.origin || r.Status != c.status {
			t.Errorf("%s: origin %q and status %s, want %q and %s", c.no, r.PayeeOrigin, r.Status, c.origin, c.status)
		}
	}
}
