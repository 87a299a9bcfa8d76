package api

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/ledger"
)

// What waits is told to who can do something about it, and to who should know.
func TestTasks(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	w.order("o2")
	ask := func(order, amount string) types.PayoutReceipt {
		t.Helper()
		var asked types.PayoutReceipt
		w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny(amount), Reason: "shipping", OrderNo: order}, "Idempotency-Key", order), 201, &asked)
		return asked
	}
	code, approval := ask("o1", "12.30"), ask("o2", "120.00")
	if code.Status != "AWAITING_SMS" || approval.Status != "AWAITING_APPROVAL" {
		t.Fatalf("%s, %s", code.Status, approval.Status)
	}
	w.want(w.send(asAuditor, "POST", "/v1/merchants/m1/findings", types.FindingRaise{Finding: "F-1", About: "wallet", Why: "odd"}, "Idempotency-Key", "f"), 200, nil)
	w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/arrears", types.Movement{Money: cny("5.00"), Reference: "bill-1"}, "Idempotency-Key", "a"), 201, nil)
	for as, want := range map[string]string{
		asAgent: "approval code!", asOwner: "approval! arrears! code! finding", asPlatform: "approval! arrears code finding", asAuditor: "approval arrears code finding!",
	} {
		var got types.Tasks
		w.want(w.send(as, "GET", "/v1/merchants/m1/tasks", nil), 200, &got)
		var all []string
		yours := 0
		for i, task := range got.Tasks {
			mark := ""
			if task.Yours {
				mark, yours = "!", yours+1
				if i >= yours {
					t.Errorf("%s: what others do stands before %s", as, task.Kind)
				}
			}
			all = append(all, task.Kind+mark)
		}
		slices.Sort(all)
		if strings.Join(all, " ") != want || got.Yours != yours || got.Total != len(all) {
			t.Errorf("%s: %v, %d of %d", as, all, got.Yours, got.Total)
		}
	}
}

// A payment whose customer did not confirm in time is pending, until its rail says that it failed.
func TestTasksOfRails(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, func(o *Options) { o.Clock = clock.NewManual(clocktest.Now().Add(4 * 24 * time.Hour)) })
	w.open()
	lists := func(want string) {
		t.Helper()
		var got types.Tasks
		w.want(w.send(asAgent, "GET", "/v1/merchants/m1/tasks", nil), 200, &got)
		all := ""
		for _, task := range got.Tasks {
			all += task.Kind + " " + task.PayoutNo
		}
		if all != want {
			t.Errorf("%q waits, not %q", all, want)
		}
	}
	no := w.submitted("o1", "wechat")
	w.process(domain.RecordPayeeAsked{Payout: no, Link: "https://shop.example/c"}, "asked")
	lists("pending " + no)
	receipt, err := w.ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "late", Actor: domain.Actor{Role: domain.RoleProcessor}, EffectiveAt: clocktest.Now().Add(2 * 24 * time.Hour),
		Command: domain.RecordFailed{Payout: no, Code: "OVERDUE_CLOSE"},
	})
	if err != nil || receipt.Refusal() != nil {
		t.Fatal(err, receipt.Refusal())
	}
	lists("failed " + no)
}

// The order keeps its item, as a shared or restored one does.
func TestTasksHideTheItemOfAnErasedCustomer(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.want(w.send(asPlatform, "PUT", m1+"/orders/o1", types.OrderFacts{State: "completed", Customer: "bea", Total: cny("300.00"), Item: "Teapot"}), 204, nil)
	var asked types.PayoutReceipt
	w.want(w.must(asAgent, "POST", m1+"/payouts", types.PayoutRequest{Money: cny("120.00"), Reason: "shipping", OrderNo: "o1"}), 201, &asked)
	wantItem := func(item string) {
		t.Helper()
		var got types.Tasks
		w.want(w.send(asOwner, "GET", m1+"/tasks", nil), 200, &got)
		if len(got.Tasks) != 1 || got.Tasks[0].Item != item {
			t.Fatalf("got %+v, want one task with the item %q", got.Tasks, item)
		}
	}
	wantItem("Teapot")
	node, customer := w.servers[0].o, ""
	err := node.Ledger.View(t.Context(), "m1", func(m *domain.Merchant) { customer = m.Payouts[asked.PayoutNo].Customer.Pseudonym })
	if err == nil {
		err = node.Vault.At("m1").Erase(t.Context(), clocktest.Now(), customer)
	}
	if err != nil {
		t.Fatal(err)
	}
	wantItem("")
}
