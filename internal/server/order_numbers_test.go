package server

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/node"
)

// startNumbered is startShopping under a policy that pays at most what a purchase has left.
func startNumbered(t *testing.T) *shopping {
	s := startShopping(t, node.Options{})
	valueOf(s.platform().PublishPolicy(t.Context(), "standard", testpolicy.Only(`{"order_required":true,"order_percent_max":"100"}`)))
	return s
}

func asking(order, amount string) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: order, Reason: "shipping", Money: yuan(amount)}
}

func (s *shopping) shows(m client.Merchant, text, number, remaining string) {
	s.t.Helper()
	o, err := m.Order(s.t.Context(), text)
	if err != nil || o.OrderNo != number || o.Remaining.Amount != remaining {
		s.t.Errorf("%s shows %s with %v left (%v), want %s with %s", text, o.OrderNo, o.Remaining, err, number, remaining)
	}
}

func TestSplitOrderHasOneLimit(t *testing.T) {
	s, ctx := startNumbered(t), t.Context()
	m, exceeded := s.m2, s.refuses("ORDER_AMOUNT_EXCEEDED", "")
	order := func(total string, other ...string) types.OrderFacts {
		return types.OrderFacts{Customer: "buyer", Total: yuan(total), OtherNumbers: &other}
	}
	confirm := func(no string) (any, error) {
		return m.Confirm(ctx, no, valueOf(m.SandboxCode(ctx, no, asOwner)).Code, asOwner)
	}
	s.must(m.PutOrder(ctx, "B1", types.OrderFacts{Customer: "buyer", Total: yuan("30.00")}))
	paid := valueOf(m.RequestPayout(ctx, asking("B1", "10.00"), asOwner, client.WithKey("first"))).Value.PayoutNo
	valueOf(confirm(paid))
	valueOf(m.AwaitPayout(ctx, paid))
	waiting := valueOf(m.RequestPayout(ctx, asking("B1", "15.00"), asOwner)).Value.PayoutNo

	whole := order("50.00", "B1", "B2")
	whole.Refunded, whole.TrackingNumbers = new(yuan("30.00")), &[]string{"SF1"}
	s.must(m.PutOrder(ctx, "W9001", whole))
	if o := valueOf(m.Order(ctx, "W9001")); len(o.Suspicions) != 1 || o.PaidOut.Amount != "10.00" {
		t.Errorf("the refund of the whole after a payout on a part: %+v", o)
	}
	exceeded(confirm(waiting))
	_, _ = m.Cancel(ctx, waiting, "", asOwner) // the refusal may have ended it
	if again := valueOf(m.RequestPayout(ctx, asking("B1", "10.00"), asOwner, client.WithKey("first"))).Value.PayoutNo; again != paid {
		t.Errorf("a retry got %s, want %s", again, paid)
	}
	for _, text := range []string{"W9001", "w9001", "B1", "B2", "sf1", "快递单号：ＳＦ１。"} {
		s.shows(m, text, "W9001", "10.00")
		exceeded(m.RequestPayout(ctx, asking(text, "10.01"), asOwner))
	}
	stated := asking("B2", "10.01")
	stated.Order = new(order("30.00", "B3"))
	exceeded(m.RequestPayout(ctx, stated, asOwner))
	rows := valueOf(m.CheckBatch(ctx, []types.BatchRequest{{PayoutRequest: asking("B2", "6.00")}, {PayoutRequest: asking("SF1", "5.00")}}, asOwner))
	if rows[0].Problem != nil {
		t.Error(rows[0].Problem)
	}
	exceeded(nil, rows[1].Problem)
	receipt := valueOf(m.RequestPayout(ctx, asking("SF1", "4.00"), asOwner)).Value
	logged := string(valueOf(json.Marshal(receipt.Events)))
	if receipt.OrderNo != "W9001" || strings.Contains(logged, "SF1") || strings.Contains(logged, `"B2"`) || !strings.Contains(logged, `"parts":["B1"]`) {
		t.Errorf("the payout is on %s, with the events %s", receipt.OrderNo, logged)
	}
	for _, number := range []string{"B1", "B2"} { // one refund, reported under two numbers
		valueOf(m.ObserveRefund(ctx, number, types.Refund{Money: yuan("33.00"), Reference: "r1"}))
	}
	s.shows(m, "B1", "W9001", "3.00")

	s.must(m.PutOrder(ctx, "X", types.OrderFacts{Customer: "Little Lily", Payee: "alipay:13900139001", Total: yuan("9.00"), TrackingNumbers: &[]string{"SF1"}}))
	s.refuses("ORDER_AMBIGUOUS", "W9001, X")(m.RequestPayout(ctx, asking("SF1", "1.00"), asOwner))
	for text, want := range map[string]string{"SF1": "X W9001 ", "b2": "W9001 ", "lily": "X ", "13900139001": "X ", "3900139": "", "x": "X "} {
		got := ""
		for _, o := range valueOf(m.SearchOrders(ctx, text, client.Page{})).Orders {
			got += o.OrderNo + " "
		}
		if got != want {
			t.Errorf("a search for %s finds %q, want %q", text, got, want)
		}
	}
}

func TestShopAnswersWithTheMainOrder(t *testing.T) {
	s, ctx := startNumbered(t), t.Context()
	whole := strings.Replace(orderJSON("CP1", "paid"), "{", `{"other_numbers":["CP2","CP3"],"tracking_numbers":["SF1"],`, 1)
	s.set("CP2", "paid")
	early := s.request(asking("CP2", "50.00"))
	for _, number := range []string{"CP1", "cp1", "CP2", "CP3"} { // it cannot look up parcels
		s.responses.Store(number, whole)
	}
	for _, text := range []string{"CP3", "cp1", "cp3", "订单号：ＣＰ２", "SF1"} {
		s.shows(s.m1, text, "CP1", "30.00")
		s.refuses("ORDER_AMOUNT_EXCEEDED", "")(s.m1.RequestPayout(ctx, asking(text, "30.01"), asOwner))
	}
	s.recorded(valueOf(s.confirm(early)), "paid")
	s.responses.Store("CP9", whole)
	s.refuses("ORDER_SOURCE_INVALID", "order_no: differs")(s.m1.Order(ctx, "CP9"))
	s.responses.Store("CP1", http.StatusBadGateway)
	s.refuses("ORDER_SOURCE_UNAVAILABLE", "502")(s.m1.Order(ctx, "SF1"))
	s.responses.Store("CP1", strings.Replace(whole, `["SF1"]`, `[]`, 1))
	s.refuses("NOT_FOUND", "")(s.m1.Order(ctx, "SF1"))
}

func TestRefundAtTheShopIsNoticed(t *testing.T) {
	s, ctx := startNumbered(t), t.Context()
	s.set("a", "paid")
	no := s.request(payoutOn("a"))
	valueOf(s.confirm(no))
	valueOf(s.m1.AwaitPayout(ctx, no))
	s.responses.Store("a", strings.Replace(orderJSON("a", "refunded"), "{", `{"refunded":{"amount":"80.00","currency":"CNY"},`, 1))
	s.connect(connected, "set.max_age", "1h") // which reopens the service
	poll.Until(t, "the order has a warning", func() bool {
		listed, err := s.m1.OrdersPage(ctx, client.OrderFilter{Suspicious: true}, client.Page{})
		return err == nil && len(listed.Orders) == 1
	})
}

func TestSplitAfterAPayoutKeepsOneLimit(t *testing.T) {
	s := startNumbered(t)
	s.set("J0", "paid")
	s.request(asking("J0", "60.00"))
	s.responses.Store("J0", strings.Replace(orderJSON("J0", "paid"), "{", `{"other_numbers":["J1"],`, 1))
	s.responses.Store("J1", strings.Replace(orderJSON("J1", "paid"), "80.00", "40.00", 1))
	s.refuses("ORDER_AMOUNT_EXCEEDED", "")(s.m1.RequestPayout(t.Context(), asking("J1", "20.01"), asOwner))
}

func TestLossWithoutARefundedAmountIsNoticed(t *testing.T) {
	for name, later := range map[string]string{
		"state": orderJSON("a", "refunded"),
		"total": strings.Replace(orderJSON("a", "paid"), "80.00", "4.00", 1),
	} {
		t.Run(name, func(t *testing.T) {
			s, ctx := startNumbered(t), t.Context()
			s.set("a", "paid")
			no := s.request(payoutOn("a"))
			valueOf(s.confirm(no))
			valueOf(s.m1.AwaitPayout(ctx, no))
			s.responses.Store("a", later)
			s.connect(connected, "set.max_age", "1h") // which reopens the service
			poll.Until(t, "the order has a warning", func() bool {
				listed, err := s.m1.OrdersPage(ctx, client.OrderFilter{Suspicious: true}, client.Page{})
				return err == nil && len(listed.Orders) == 1
			})
		})
	}
}

func TestPartWaitsForItsUnreadableMainOrder(t *testing.T) {
	s := startNumbered(t)
	s.set("J0", "paid")
	s.request(asking("J0", "60.00"))
	s.responses.Store("J1", strings.Replace(orderJSON("J1", "paid"), "80.00", "40.00", 1))
	s.responses.Store("J0", "{")
	s.refuses("ORDER_SOURCE_INVALID", "order J0")(s.m1.RequestPayout(t.Context(), asking("J1", "30.00"), asOwner))
	s.responses.Store("J0", http.StatusBadGateway)
	s.refuses("ORDER_SOURCE_UNAVAILABLE", "502")(s.m1.RequestPayout(t.Context(), asking("J1", "30.00"), asOwner))
}

func TestEchoedSpellingsAreOneOrder(t *testing.T) {
	s := startNumbered(t)
	s.set("Wc2", "paid")
	s.request(asking("Wc2", "60.00"))
	for _, typed := range []string{"wC2", "#WC2"} {
		s.set(typed, "paid")
		s.refuses("ORDER_AMOUNT_EXCEEDED", "order Wc2")(s.m1.RequestPayout(t.Context(), asking(typed, "20.01"), asOwner))
	}
	s.must(s.m1.PutOrder(t.Context(), "wc2", types.OrderFacts{Customer: "buyer", Total: yuan("80.00")}))
	s.set("wc2", "paid")
	s.refuses("ORDER_AMOUNT_EXCEEDED", "")(s.m1.RequestPayout(t.Context(), asking("wc2", "20.01"), asOwner))
	s.responses.Store("WC2", strings.Replace(orderJSON("WC2", "paid"), "buyer", "another", 1))
	s.request(asking("WC2", "20.01"))
}

func TestStatedOrderKeepsACorrectedCustomer(t *testing.T) {
	s, ctx := startNumbered(t), t.Context()
	stale := types.OrderFacts{Customer: "alipay:13900139001", Total: yuan("80.00")}
	s.must(s.m2.PutOrder(ctx, "K", stale))
	corrected := types.OrderPut{OrderNo: "K", OrderFacts: stale, Merge: &types.OrderMerge{Correction: true}}
	corrected.Customer = "alipay:13900139002"
	valueOf(s.m2.PutOrders(ctx, []types.OrderPut{corrected}))
	pays := func(q types.PayoutRequest) string {
		no := valueOf(s.m2.RequestPayout(ctx, q, asOwner)).Value.PayoutNo
		p := valueOf(s.m2.Payout(ctx, no))
		valueOf(s.m2.Cancel(ctx, no, "", asOwner))
		return p.Customer + " " + p.Payee + " " + p.PayeeID
	}
	q := asking("K", "5.00")
	want := pays(q)
	q.Order = &stale
	if got := pays(q); got != want {
		t.Errorf("the request pays %q, want %q", got, want)
	}
}
