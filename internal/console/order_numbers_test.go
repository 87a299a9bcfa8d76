package console

import (
	"net/url"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// splitOrder makes o1 a part of W9001, which shares a parcel with another order.
func splitOrder(s *site) {
	s.t.Helper()
	order := func(no, customer string, other, tracking []string) types.OrderPut {
		facts := types.OrderFacts{Customer: customer, Item: "Goods of " + no, Total: apitest.CNY("80.00"), OtherNumbers: &other, TrackingNumbers: &tracking}
		return types.OrderPut{OrderNo: no, OrderFacts: facts}
	}
	orders := []types.OrderPut{
		order("W9001", "buyer-o1", []string{"o1"}, []string{"SF100", "SF200"}),
		order("W9002", "小雨爱喝茶", []string{}, []string{"SF200"}),
		order("W9003", "mona", []string{"W9002"}, []string{}),
	}
	if _, err := s.As(apitest.Platform).Merchant("m1").PutOrders(s.t.Context(), orders); err != nil {
		s.t.Fatal(err)
	}
}

func TestPayFindsAnyNumber(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	paid := s.pay("o1", "12.00")
	splitOrder(s)
	b := s.upToDate(apitest.Agent)
	find := func(text string) shown { return b.get(Root + "/pay?find=yes&order=" + url.QueryEscape(text)) }
	for _, text := range []string{"w9001", "o1", "运单号 sf100"} {
		find(text).has(t, "Goods of W9001", `name="order" value="W9001"`, paid)
	}
	for text, orders := range map[string][]string{"SF200": {"W9001", "W9002"}, "W9002": {"W9002", "W9003"}, "爱喝": {"W9002"}} {
		page := find(text)
		page.lacks(t, `name="amount"`)
		for _, no := range orders {
			page.has(t, "/pay?order="+no)
		}
	}
	b.get(Root+"/pay?order=W9002").has(t, `name="amount"`)
	b.get(Root+"/orders/SF100").has(t, "SF200", paid)
	s.as(apitest.Owner).get(Root+"/pay?find=yes&order=W7777").has(t, `class="button main" href="/console/edit/order?new=W7777"`)
}

func TestUnpaidPayoutOfAPartIsReplaced(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no := s.returned("o1", "12.00", "shipping")
	splitOrder(s)
	s.upToDate(apitest.Agent).get(Root+"/pay?order=W9001").has(t, `value="`+no)
	s.as(apitest.Agent).get(Root+"/pay?order=o1&from="+no).lacks(t, english("pay.replaces.unrelated", "payout", no))
	again := s.ask(apitest.Agent, types.PayoutRequest{OrderNo: "W9001", Money: apitest.CNY("12.00"), Reason: "shipping"})
	if got := s.payout(again.PayoutNo); got.Replaces != no {
		t.Errorf("the same request on the main order replaces %q, want %s", got.Replaces, no)
	}
}

func TestPanelFindsAnyNumber(t *testing.T) {
	t.Parallel()
	s := newPanelSite(t, deskOrigin)
	splitOrder(s.formSite.site)
	b := s.frame(credentialFor(s.link("SF200")))
	b.get("/console/pay").hasStatus(t, 200).has(t, `id="which"`, "/pay?order=W9001", "/pay?order=W9002")
	b.get("/console/pay?order=W9003").hasStatus(t, 403)
	own := b.post("/console/pay", "key", "k", "do", "ask", "order", "W9002", "amount", "1.00", "reason", "shipping").hasStatus(t, 200).at
	b.get(own).hasStatus(t, 200).has(t, "W9002")
	s.frame(credentialFor(s.link("sf100"))).get("/console/pay").has(t, "Goods of W9001")
}

func TestPayOffersNoFormForAStoppedPart(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	platform := s.As(apitest.Platform).Merchant("m1")
	if _, err := platform.SetOrderUploads(t.Context(), true); err != nil {
		t.Fatal(err)
	}
	whole := types.OrderFacts{Customer: "mona", Total: apitest.CNY("80.00"), PlacedAt: new(clocktest.Now().Add(-time.Hour)), OtherNumbers: &[]string{"W1-1", "W1-2"}}
	if _, err := s.As(apitest.Owner).Merchant("m1").PutOrders(t.Context(), []types.OrderPut{{OrderNo: "W1", OrderFacts: whole}}); err != nil {
		t.Fatal(err)
	}
	part := types.OrderFacts{Customer: "mona", Total: apitest.CNY("30.00"), State: "cancelled"}
	request := types.PayoutRequest{OrderNo: "W1-1", Money: apitest.CNY("1.00"), Reason: "shipping", Order: &part}
	if _, err := platform.RequestPayout(t.Context(), request, client.As("owner")); err == nil {
		t.Fatal("a cancelled part is paid")
	}
	b := s.upToDate(apitest.Agent)
	b.get(Root+"/pay?order=W1-1").lacks(t, `name="amount"`)
	b.get(Root+"/pay?order=W1-2").has(t, `name="amount"`)
}
