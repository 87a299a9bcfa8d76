package pay

import (
	"net/url"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// splitOrder makes o1 a part of W9001, which shares a parcel with another order.
func splitOrder(s *consoletest.Site) {
	s.T.Helper()
	order := func(no, customer string, other, tracking []string) types.OrderPut {
		facts := types.OrderFacts{Customer: customer, Item: "Goods of " + no, Total: apitest.CNY("80.00"), OtherNumbers: &other, TrackingNumbers: &tracking}
		return types.OrderPut{OrderNo: no, OrderFacts: facts}
	}
	orders := []types.OrderPut{
		order("W9001", "buyer-o1", []string{"o1"}, []string{"SF100", "SF200"}),
		order("W9002", "小雨爱喝茶", []string{}, []string{"SF200"}),
		order("W9003", "mona", []string{"W9002"}, []string{}),
	}
	if _, err := s.As(apitest.Platform).Merchant("m1").PutOrders(s.T.Context(), orders); err != nil {
		s.T.Fatal(err)
	}
}

func TestPayFindsAnyNumber(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	paid := s.Pay("o1", "12.00")
	splitOrder(s)
	b := s.UpToDate(apitest.Agent)
	find := func(text string) consoletest.Shown {
		return b.Get(shell.Root + "/pay?find=yes&order=" + url.QueryEscape(text))
	}
	for _, text := range []string{"w9001", "o1", "运单号 sf100"} {
		find(text).Has(t, "Goods of W9001", `name="order" value="W9001"`, paid)
	}
	for text, orders := range map[string][]string{"SF200": {"W9001", "W9002"}, "W9002": {"W9002", "W9003"}, "爱喝": {"W9002"}} {
		page := find(text)
		page.Lacks(t, `name="amount"`)
		for _, no := range orders {
			page.Has(t, "/pay?order="+no)
		}
	}
	b.Get(shell.Root+"/pay?order=W9002").Has(t, `name="amount"`)
	b.Get(shell.Root+"/orders/SF100").Has(t, "SF200", paid)
	s.BrowserAs(apitest.Owner).Get(shell.Root+"/pay?find=yes&order=W7777").Has(t, `class="button main" href="/console/edit/order?new=W7777"`)
}

func TestUnpaidPayoutOfAPartIsReplaced(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Returned("o1", "12.00", "shipping")
	splitOrder(s)
	s.UpToDate(apitest.Agent).Get(shell.Root+"/pay?order=W9001").Has(t, `value="`+no)
	s.BrowserAs(apitest.Agent).Get(shell.Root+"/pay?order=o1&from="+no).Lacks(t, consoletest.English("pay.replaces.unrelated", "payout", no))
	again := s.Ask(apitest.Agent, types.PayoutRequest{OrderNo: "W9001", Money: apitest.CNY("12.00"), Reason: "shipping"})
	if got := s.Payout(again.PayoutNo); got.Replaces != no {
		t.Errorf("the same request on the main order replaces %q, want %s", got.Replaces, no)
	}
}

func TestPanelFindsAnyNumber(t *testing.T) {
	t.Parallel()
	s := consoletest.NewPanelSite(t, consoletest.DeskOrigin)
	splitOrder(s.FormSite.Site)
	b := s.Frame(consoletest.CredentialFor(s.Link("SF200")))
	b.Get("/console/pay").HasStatus(t, 200).Has(t, `id="which"`, "/pay?order=W9001", "/pay?order=W9002")
	b.Get("/console/pay?order=W9003").HasStatus(t, 403)
	own := b.Post("/console/pay", "key", "k", "do", "ask", "order", "W9002", "amount", "1.00", "reason", "shipping").HasStatus(t, 200).At
	b.Get(own).HasStatus(t, 200).Has(t, "W9002")
	s.Frame(consoletest.CredentialFor(s.Link("sf100"))).Get("/console/pay").Has(t, "Goods of W9001")
}

func TestPayOffersNoFormForAStoppedPart(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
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
	b := s.UpToDate(apitest.Agent)
	b.Get(shell.Root+"/pay?order=W1-1").Lacks(t, `name="amount"`)
	b.Get(shell.Root+"/pay?order=W1-2").Has(t, `name="amount"`)
}
