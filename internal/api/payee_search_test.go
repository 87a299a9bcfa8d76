package api

import (
	"net/url"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestSearchByAPayeesWholeAccount(t *testing.T) {
	t.Parallel()
	const card = "5105105105105100"
	w := payeeShop(t, func(*domain.Policy) {})
	w.orderOf("o1", "bea", "bank:"+card+", Bea Li")
	w.orderOf("o2", "li", ownAccount)
	first := w.requestTo(asAgent, "k1", types.PayoutRequest{OrderNo: "o1"})
	w.recordOf(w.requestTo(asAgent, "k2", types.PayoutRequest{OrderNo: "o2"}))
	finds := func(token, search, want string) {
		t.Helper()
		var found types.Payouts
		w.want(w.send(token, "GET", "/v1/merchants/m1/payouts?search="+url.QueryEscape(search), nil), 200, &found)
		got := ""
		for _, p := range found.Payouts {
			got += p.OrderNo
		}
		if got != want {
			t.Errorf("%s finds %q, want %q", search, got, want)
		}
	}
	finds(asOwner, card, "o1")
	finds(asPlatform, "5105 1051 0510 5100", "o1")
	finds(asAuditor, "bank:6222020000001234", "o2")
	finds(asOwner, "5100", "")
	finds(asAgent, card, "")
	if err := w.vault.Erase(t.Context(), w.asked(first).Customer.Pseudonym); err != nil {
		t.Fatal(err)
	}
	finds(asOwner, card, "")
}
