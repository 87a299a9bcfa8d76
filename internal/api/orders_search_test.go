package api

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/payout/todo"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

func ordersOf(orders ...types.OrderPut) types.OrdersPut { return types.OrdersPut{Orders: orders} }

func orderPut(no, customer, refunded string) types.OrderPut {
	refund := cny(refunded)
	return types.OrderPut{OrderNo: no, OrderFacts: types.OrderFacts{Customer: customer, Total: cny("300.00"), Refunded: &refund}}
}

func TestSearchOrders(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.openAs("m2", "chief", "bo")
	w.must(asPlatform, "POST", m1+"/orders", ordersOf(orderPut("a", "Anna@Example.com", "0"), orderPut("b", "anna@example.com", "0"), orderPut("c", "bob", "0")))
	w.must(asPlatform, "POST", "/v1/merchants/m2/orders", ordersOf(orderPut("d", "anna@example.com", "0")))
	search := func(token, path string) (found string, page types.StoredOrders) {
		w.want(w.send(token, "GET", path, nil), 200, &page)
		for _, o := range page.Orders {
			found += o.OrderNo
			if strings.Contains(strings.ToLower(o.Customer), "anna@") {
				t.Errorf("the customer %s is not masked", o.Customer)
			}
		}
		return found, page
	}
	for q, want := range map[string]string{"": "cba", "ANNA%40example.com": "ba", "%20c": "c", "d": "", "stranger": ""} {
		if got, _ := search(asAgent, m1+"/orders:search?q="+q); got != want {
			t.Errorf("%q finds %q, want %q", q, got, want)
		}
	}
	if known, err := w.vault.Known(t.Context(), vault.Customer, "", "stranger"); err != nil || len(known) > 0 {
		t.Errorf("a search added %v to the vault: %v", known, err)
	}
	if got, _ := search(asPlatform, "/v1/merchants/-/orders:search?q=anna%40example.com"); got != "dba" {
		t.Errorf("all merchants have %q", got)
	}
	first, page := search(asAgent, m1+"/orders:search?limit=2")
	if second, last := search(asAgent, m1+"/orders:search?limit=2&cursor="+page.Next); first != "cb" || second != "a" || last.Next != "" {
		t.Errorf("the pages are %q and %q, then %q", first, second, last.Next)
	}
	w.refusedWith(w.send(asAgent, "GET", m1+"/orders:search?cursor=%21", nil), 400, "CURSOR_INVALID")
}

func TestOwnerStoresOrdersOnlyIfAllowed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	orders := ordersOf(orderPut("a", "anna", "0"))
	for _, allowed := range []bool{false, true, false} {
		w.want(w.send(asOwner, "PUT", m1+"/order-uploads", types.OrderUploads{Allowed: true}), 403, nil)
		if got := w.send(asAgent, "POST", m1+"/orders", orders); got.StatusCode != 403 {
			t.Errorf("an agent gets %d", got.StatusCode)
		}
		w.must(asPlatform, "PUT", m1+"/order-uploads", types.OrderUploads{Allowed: allowed})
		want := map[bool]int{false: 403, true: 200}[allowed]
		w.want(w.send(asOwner, "POST", m1+"/orders", orders), want, nil)
		w.want(w.send(asPlatform, "POST", m1+"/orders", orders, route.ActorHeader, "owner"), want, nil)
		w.want(w.send(asOwner, "POST", "/v1/merchants/-/orders", orders), 404, nil)
		var caller types.Caller
		w.want(w.send(asOwner, "GET", "/v1/caller", nil), 200, &caller)
		if slices.Contains(caller.Operations, "put-orders") != allowed {
			t.Errorf("allowed is %t, but the owner has %v", allowed, caller.Operations)
		}
	}
}

// aheadClock runs ahead of the harness's.
type aheadClock struct{ by atomic.Int64 }

func (c *aheadClock) Now() time.Time { return clocktest.Now().Add(time.Duration(c.by.Load())) }

func TestRefundAfterPayoutIsATask(t *testing.T) {
	t.Parallel()
	clock := &aheadClock{}
	w := newWorldWith(t, func(o *Options) { o.Clock = clock })
	w.open()
	tasks := func(token string) (all []string) {
		var got types.Tasks
		w.want(w.send(token, "GET", m1+"/tasks", nil), 200, &got)
		for _, task := range got.Tasks {
			if task.Kind == "refund" {
				all = append(all, task.OrderNo+" "+task.Money.Amount)
			}
		}
		slices.Sort(all)
		return all
	}
	w.must(asPlatform, "POST", m1+"/orders", ordersOf(orderPut("before", "a", "5.00"), orderPut("stored", "b", "0"), orderPut("reported", "c", "0")))
	for _, no := range []string{"before", "stored", "reported"} {
		w.want(w.send(asAgent, "POST", m1+"/payouts", types.PayoutRequest{Money: cny("1.00"), Reason: "shipping", OrderNo: no}, "Idempotency-Key", no), 201, nil)
	}
	w.want(w.send(asPlatform, "POST", m1+"/orders/reported/refunds", types.Refund{Money: cny("7.00"), Reference: "r"}, "Idempotency-Key", "r"), 201, nil)
	for _, refunded := range []string{"20.00", "20.00", "30.00"} {
		w.must(asPlatform, "POST", m1+"/orders", ordersOf(orderPut("before", "a", "5.00"), orderPut("stored", "b", refunded), orderPut("reported", "c", "7.00"), orderPut("unpaid", "d", "9.00")))
	}
	if got := tasks(asOwner); !slices.Equal(got, []string{"reported 7.00", "stored 30.00"}) {
		t.Errorf("the owner has %q", got)
	}
	for no, want := range map[string][2]int{"before": {0, 0}, "stored": {2, 0}, "reported": {1, 1}} {
		var o types.Order
		w.want(w.send(asOwner, "GET", m1+"/orders/"+no, nil), 200, &o)
		if got := [2]int{len(o.Suspicions), len(o.Refunds)}; got != want {
			t.Errorf("order %s has %v warnings and recorded refunds, want %v", no, got, want)
		}
	}
	if got := tasks(asAgent); got != nil {
		t.Errorf("an agent has %q", got)
	}
	clock.by.Store(int64(todo.RefundShown + time.Hour))
	if got := tasks(asOwner); got != nil {
		t.Errorf("after a week the owner has %q", got)
	}
}
