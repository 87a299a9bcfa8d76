package server

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
)

func TestShopDecidesEveryStep(t *testing.T) {
	s, ctx := startShopping(t, node.Options{}), t.Context()
	forbidden := s.refuses("ORDER_STATE_FORBIDDEN", "")

	// The shop outranks a stored or stated order, even one with a higher version.
	const odd = "#10/01 &单"
	stale := types.OrderFacts{State: "paid", Version: "9", Total: yuan("80.00")}
	s.must(s.m1.PutOrder(ctx, odd, stale))
	s.set(odd, "refunded")
	if state := valueOf(s.m1.Order(ctx, odd)).State; state != "refunded" {
		t.Errorf("the order reads as %s", state)
	}
	stated := payoutOn(odd)
	stated.Order, stale.Version = &stale, "10"
	forbidden(s.m1.RequestPayout(ctx, stated, asOwner))
	s.set("dry", "refunded")
	forbidden(s.m1.CheckPayout(ctx, payoutOn("dry"), asOwner))
	s.refuses("ORDER_MISSING", "")(s.m1.RequestPayout(ctx, payoutOn("unknown"), asOwner))

	s.set("code", "paid")
	requested := valueOf(s.m1.RequestPayout(ctx, payoutOn("code"), asOwner))
	s.recorded(requested, "paid")
	no := requested.Value.PayoutNo
	s.set("code", "Quarantined")
	s.refuses("ORDER_STATE_UNKNOWN", "")(s.confirm(no))
	s.responses.Delete("code")
	s.refuses("ORDER_MISSING", "")(s.confirm(no))
	s.set("code", "shipped")
	s.recorded(valueOf(s.confirm(no)), "shipped")
	valueOf(s.m1.AwaitPayout(ctx, no))

	approve := func(later string) (client.Answer[types.PayoutReceipt], error) {
		large := payoutOn("to be " + later)
		large.Money = yuan("30.00")
		s.set(large.OrderNo, "paid")
		no := s.request(large)
		valueOf(s.confirm(no))
		s.set(large.OrderNo, later)
		return s.api.Merchant("m1").Approve(ctx, no, "")
	}
	forbidden(approve("refunded"))
	approved := valueOf(approve("completed"))
	s.recorded(approved, "completed")
	valueOf(s.m1.AwaitPayout(ctx, approved.Value.PayoutNo))
	if book := valueOf(s.m1.SandboxStatement(ctx)).Lines; len(book) != 2 {
		t.Errorf("the rail paid %+v, want two payouts", book)
	}
}

func TestShopDecidesBatches(t *testing.T) {
	s, ctx := startShopping(t, node.Options{}), t.Context()
	rows := make([]types.BatchRequest, 20)
	for i := range rows {
		rows[i].PayoutRequest = payoutOn(fmt.Sprint(i))
		s.set(fmt.Sprint(i), "paid")
	}
	s.set("18", "refunded")
	s.responses.Store("19", http.StatusBadGateway)
	send := func() []types.BatchRow { return valueOf(s.m1.Batch(ctx, rows, asOwner, client.WithKey("batch"))).Value }
	dry, first := valueOf(s.m1.CheckBatch(ctx, rows, asOwner)), send()
	for _, results := range [][]types.BatchRow{dry, first} {
		s.refuses("ORDER_STATE_FORBIDDEN", "")(nil, results[18].Problem)
		s.refuses("ORDER_SOURCE_UNAVAILABLE", "502")(nil, results[19].Problem)
	}

	s.set("19", "paid")
	s.calls.Store(0)
	if again := send(); s.calls.Load() != 1 || again[19].Problem != nil || !again[0].Replayed || again[0].PayoutNo != first[0].PayoutNo {
		t.Errorf("the retry made %d calls, want 1; its results: %+v", s.calls.Load(), again)
	}

	s.set("17", "refunded")
	s.refuses("ORDER_STATE_FORBIDDEN", "17")(s.confirm(first[0].PayoutNo))
}

func TestShopFailures(t *testing.T) {
	s, ctx := startShopping(t, node.Options{}), t.Context()
	unavailable := s.refuses("ORDER_SOURCE_UNAVAILABLE", "")
	s.set("a", "paid")
	no := s.request(payoutOn("a"))
	s.responses.Store("a", http.StatusServiceUnavailable)
	unavailable(s.m1.Order(ctx, "a"))
	unavailable(s.confirm(no))
	s.connect(connected, "set.max_age", "1ns")
	unavailable(s.m1.CheckPayout(ctx, payoutOn("a"), asOwner))

	s.connect(connected, "set.max_age", "24h")
	with := func(old, replacement string) string {
		return strings.Replace(orderJSON("a", "paid"), old, replacement, 1)
	}
	for cause, response := range map[string]any{
		"invalid JSON":        "<html>",
		"empty":               "",
		"larger than 64 KiB":  orderJSON("a", "paid") + strings.Repeat(" ", 64<<10),
		"order_no: differs":   orderJSON("b", "paid"),
		"order_no":            with(`"order_no":"a",`, ""),
		"refund:":             with("{", `{"refund":"80.00",`),
		"merge":               with("{", `{"merge":{},`),
		"payee":               with("{", `{"payee":"nonsense",`),
		"total":               with("80.00", "80.001"),
		"merchant's currency": with("CNY", "USD"),
		"signing secret":      http.StatusUnauthorized,
		"redirects":           http.StatusFound,
	} {
		s.responses.Store("a", response)
		s.refuses("ORDER_SOURCE_INVALID", cause)(s.m1.RequestPayout(ctx, payoutOn("a"), asOwner))
	}

	s.set("dropped", "paid")
	valueOf(s.m1.Order(ctx, "dropped"))
	s.responses.Delete("dropped")
	s.refuses("NOT_FOUND", "")(s.m1.Order(ctx, "dropped"))
	s.must(s.m1.PutOrder(ctx, "never fetched", types.OrderFacts{Total: yuan("80.00")}))
	s.shop.Close()
	unavailable(s.m1.Order(ctx, "dropped"))
	unavailable(s.m1.Order(ctx, "never fetched"))
	s.recorded(valueOf(s.confirm(no)), "paid")
}

// Before it responds, the shop waits for commands of its own merchant and of another.
func TestShopBlocksNoCommand(t *testing.T) {
	s, ctx := startShopping(t, node.Options{}), t.Context()
	s.set("a", "paid")
	no := s.request(payoutOn("a"))
	s.responses.Store("a", func() string {
		valueOf(s.m1.Credit(ctx, types.Movement{Money: yuan("1.00"), Reference: "bank-2"}))
		valueOf(s.m2.RequestPayout(ctx, payoutOn("b"), asOwner, client.WithKey("b")))
		return orderJSON("a", "paid")
	})
	poll.Until(t, "the code is accepted", func() bool { _, err := s.confirm(no); return err == nil })
}

func TestShopSettings(t *testing.T) {
	s, ctx := startShopping(t, node.Options{}), t.Context()
	s.connect("wrong signature", "set.address", s.shop.URL+"/mistyped")
	s.connect("HTTP 401", "set.secret", "whsec_"+strings.Repeat("A", 32))
	s.connect("at least 24", "set.secret", "whsec_AAAA")
	s.connect("at most 24h", "set.max_age", "15")
	settings := map[string]string{"address": s.shop.URL + "/order/", "secret": shopSecret}
	second := types.ConnectionSave{
		ConnectionSettings: types.ConnectionSettings{Kind: "shop", Name: "second", Merchants: []string{"m1"}, Settings: settings},
		Verification:       types.AdministratorProof{Password: adminPassword},
	}
	if result := valueOf(s.api.SaveConnection(ctx, second)); result.Changed || !strings.Contains(result.Findings[0].Tell, "both") {
		t.Errorf("a second source of one merchant: %+v", result)
	}

	s.must(s.m1.PutOrder(ctx, "stored", types.OrderFacts{Total: yuan("80.00")}))
	s.submit("shop", connected, "do", "remove", "remove_password", adminPassword)
	valueOf(s.m1.Order(ctx, "stored"))

	// A connection that cannot be opened stops its merchant alone.
	broken := "kind: shop\nmerchants: [m1]\naddress: " + s.shop.URL + "\nsecret: file:missing\n"
	s.must(<-s.service.Load().Reopen(func(context.Context) error {
		return os.WriteFile(s.service.Load().Home.Path("shops/broken.yaml"), []byte(broken), 0o600)
	}))
	s.refuses("ORDER_SOURCE_INVALID", "settings")(s.m1.CheckPayout(ctx, payoutOn("stored"), asOwner))
	valueOf(s.m2.CheckPayout(ctx, payoutOn("any"), asOwner))
}

func TestShopOnCluster(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	open := node.Options{Store: datadir.Engine{Address: natstest.New(t).URL}, Views: projtest.PostgresURL(t)}
	s := startShopping(t, open)
	other := startService(t, map[string]string{"AMENDS_SERVE_LEDGER_KEYS": s.service.Load().Home.SecretsFile()}, open)
	s.set("a", "paid")
	valueOf(s.m1.Order(t.Context(), "a"))
	s.responses.Store("a", http.StatusBadGateway)
	there := other.platform().Merchant("m1")
	s.refuses("ORDER_SOURCE_UNAVAILABLE", "502")(there.Order(t.Context(), "a"))
	s.connect(connected, "set.max_age", "1h")
	poll.Until(t, "the other node uses the stored order", func() bool { _, err := there.Order(t.Context(), "a"); return err == nil })
}
