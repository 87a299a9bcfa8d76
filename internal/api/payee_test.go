package api

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

// The account that is paid is the request's, else the order's; the log and the answers have
// its pseudonym alone, and the same key with another account is another request.
func TestPayees(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const openid = "o-MYE42l80oelYMDE34nYD456Xoy"
	put := types.OrdersPut{Orders: []types.OrderPut{
		{OrderNo: "o1", OrderFacts: types.OrderFacts{State: "completed", Customer: "anna", Payee: "wechat:" + openid, Total: cny("100.00")}},
		{OrderNo: "o2", OrderFacts: types.OrderFacts{State: "completed", Total: cny("100.00"), Payee: "bank:6222, 李四"}},
		{OrderNo: "o3", OrderFacts: types.OrderFacts{State: "completed", Customer: "anna", Total: cny("100.00")}},
	}}
	w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/orders", put), 200, nil)
	put.Orders[1].Payee = "moon:1"
	w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/orders", put), 400, nil)

	ask := func(order, payee, key string) reply {
		q := types.PayoutRequest{Money: cny(order[1:] + ".00"), Reason: "shipping", OrderNo: order, Payee: payee}
		return w.send(asOwner, "POST", "/v1/merchants/m1/payouts", q, "Idempotency-Key", key)
	}
	byOrder := w.want(ask("o1", "", "k1"), 201, nil)
	if s := string(byOrder.body); !strings.Contains(s, `"payee":"pa_`) || strings.Contains(s, openid) {
		t.Errorf("by the order: %s", s)
	}
	named := w.want(ask("o3", "bank:6222 0212 3456, 李四", "k2"), 201, nil)
	if s := string(named.body); !strings.Contains(s, `"payee":"pa_`) || strings.Contains(s, "李四") {
		t.Errorf("by the request: %s", s)
	}
	if again := w.want(ask("o3", "bank:6222 0212 3456, 李四", "k2"), 201, nil); again.Header.Get("Idempotency-Replayed") != "true" {
		t.Errorf("the same again: %s", again.body)
	}
	w.refusedWith(ask("o3", "bank:7777, 李四", "k2"), 422, "IDEMPOTENCY_KEY_REUSED")
	w.refusedWith(ask("o3", "", "k2"), 422, "IDEMPOTENCY_KEY_REUSED")
	if p := w.refusedWith(ask("o3", "bank:", "k3"), 400, "INVALID_REQUEST"); len(p.Errors) != 1 || p.Errors[0].Location != "body.payee" {
		t.Errorf("half an account: %+v", p)
	}
}

// A customer is one person in any spelling, and what is paid is the account as the request has
// it: an openid in other capitals is another one.
func TestPayeeAsTyped(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	paidTo := func(key string, q types.PayoutRequest) string {
		t.Helper()
		q.Reason = "shipping"
		terms := w.asked(w.send(asPlatform, "POST", "/v1/merchants/m1/payouts", q, "Idempotency-Key", key, "Amends-Actor", "owner/boss"))
		account, _, err := w.vault.Reveal(t.Context(), terms.PaidTo())
		if err != nil {
			t.Fatal(err)
		}
		return account
	}
	const first, meant = "wechat:O-MYE42L80OELYMDE34NYD456XOY", "wechat:o-MYE42l80oelYMDE34nYD456Xoy"
	for i, c := range []struct {
		customer, payee, want string
	}{
		{first, "", first},
		{meant, "", meant},
		{first, "", first},
		{meant, "bank:62220212", "bank:62220212"},
		{"Bea", "", "Bea"},
		{"bea", "", "Bea"}, // no account: nothing but a person
	} {
		no := number(int64(i + 1))
		order := types.OrderFacts{State: "completed", Total: cny("100.00"), Customer: c.customer}
		plain := types.OrderFacts{State: "completed", Total: cny("100.00")}
		w.want(w.send(asPlatform, "PUT", "/v1/merchants/m1/orders/p"+no, plain), 204, nil)
		if got := paidTo("request"+no, types.PayoutRequest{Money: cny(no + ".00"), OrderNo: "p" + no, Customer: c.customer, Payee: c.payee}); got != c.want {
			t.Errorf("%s is paid to %s", c.customer, got)
		}
		if got := paidTo("order"+no, types.PayoutRequest{Money: cny(no + ".50"), OrderNo: "o" + no, Order: &order, Payee: c.payee}); got != c.want {
			t.Errorf("an order of %s is paid to %s", c.customer, got)
		}
	}
}

// The account that an order names is the customer's whom the request names, and is erased with
// them.
func TestOrdersPayeeIsErased(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	terms := w.asked(w.send(asPlatform, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{
		Money: cny("1.00"), Reason: "shipping", Customer: "bea", OrderNo: "o1",
		Order: &types.OrderFacts{State: "completed", Total: cny("100.00"), Payee: "bank:6222, 李四"},
	}, "Idempotency-Key", "k1", "Amends-Actor", "owner/boss"))
	if err := w.vault.Erase(t.Context(), terms.Customer.Pseudonym); err != nil {
		t.Fatal(err)
	}
	if _, _, err := w.vault.Reveal(t.Context(), terms.PaidTo()); !errors.Is(err, vault.ErrErased) {
		t.Errorf("the account of somebody who was erased: %v", err)
	}
}

// asked is what a payout was asked for with, as its event has it.
func (w *world) asked(r reply) domain.PayoutTerms {
	w.t.Helper()
	var receipt types.PayoutReceipt
	w.want(r, 201, &receipt)
	for _, e := range receipt.Events {
		var asked domain.PayoutRequested
		if e.Type != domain.TypeName(asked) {
			continue
		}
		if err := json.Unmarshal(e.Data, &asked); err != nil {
			w.t.Fatal(err)
		}
		return asked.PayoutTerms
	}
	w.t.Fatalf("nothing was asked for: %s", r.body)
	return domain.PayoutTerms{}
}

func TestOwnerCannotRevealAPayee(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	q := types.PayoutRequest{Money: cny("5.00"), Reason: "shipping", OrderNo: "o1", Payee: "bank:6222021111229876, Fu Friend"}
	terms := w.asked(w.send(asOwner, "POST", "/v1/merchants/m1/payouts", q, "Idempotency-Key", "k"))
	path, why := "/v1/merchants/m1/personal-data/"+terms.PaidTo()+":reveal", types.Reason{Why: "complaint 7"}
	w.want(w.send(asAuditor, "POST", path, why), 200, nil)
	w.refusedWith(w.send(asOwner, "POST", path, why), 404, "NOT_FOUND")
}
