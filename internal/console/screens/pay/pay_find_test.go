package pay

import (
	"context"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/rails"
)

func TestOneBoxFindsOrders(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	order := func(no, customer, item string) types.OrderPut {
		return types.OrderPut{OrderNo: no, OrderFacts: types.OrderFacts{Customer: customer, Item: item, Total: apitest.CNY("80.00")}}
	}
	orders := []types.OrderPut{order("2312110042", "lily", "Mug, call 13800138000"), order("2312220042", "mona", "Teapot")}
	if _, err := s.As(apitest.Platform).Merchant("m1").PutOrders(t.Context(), orders); err != nil {
		t.Fatal(err)
	}
	b := s.BrowserAs(apitest.Agent)
	for _, text := range []string{"2312110042", "10042", "lily", "订单编号：２３１２ １１００４２。"} {
		page := b.Get(shell.Root + "/pay?find=yes&order=" + url.QueryEscape(text))
		if item := consoletest.WordsAt(t, page, "item"); !strings.HasPrefix(item, "Mug") || strings.Contains(item, "13800138000") {
			t.Errorf("%s finds %q", text, item)
		}
	}
	b.Get(shell.Root+"/pay?find=yes&order=0042").Has(t, "Teapot", "/pay?order=2312110042", "/pay?order=2312220042")
	if linked := b.Get(shell.Root + "/pay?order=10042"); strings.Contains(linked.HTML, `name="amount"`) || !strings.Contains(linked.HTML, `id="matches"`) {
		t.Errorf("a link opens an order that it does not name: %s", linked.HTML)
	}
	b.Post(shell.Root+"/pay", "key", "k", "do", "ask", "order", "10042", "amount", "1", "reason", "shipping").Has(t, consoletest.English("pay.unknown", "order", "10042"))
}

func TestAccountIsChecked(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSiteWith(t, func(o *api.Options) { o.PayeeKinds = func(string) []string { return []string{rails.KindBank} } }, nil)
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	b := s.BrowserAs(apitest.Owner)
	page := b.Get(shell.Root + "/pay?order=o1")
	pay := func(number, holder string, more ...string) consoletest.Shown {
		return b.PressOn(page, "ask", append(more, "amount", "8。5", "reason", "shipping", "payee", number, "payee_name", holder)...)
	}
	pay("alipay:13800138000, Wang", "").Has(t, consoletest.Fragment("pay.payee.kind.other"))
	pay("DE89 3704 0044 0532 0130 09", "Bea").Has(t, consoletest.English("account.iban"))
	pay("4111 1111 1111 1111", "").Has(t, `id="e-payee_name"`)
	pay("4111 1111 1111 1112", "Bea").Has(t, consoletest.English("account.card"), `name="payee_checked" value="4111111111111112"`)
	pay("4111 1111 1111 1113", "Bea", "payee_checked", "4111111111111112").Has(t, consoletest.English("account.card"))
	if got := pay("4111 1111 1111 1112", "Bea", "payee_checked", "4111111111111112"); !strings.HasPrefix(got.At, shell.Root+"/records/P") || !strings.Contains(got.HTML, "¥8.50") {
		t.Errorf("a confirmed number: %d %s", got.Status, got.HTML)
	}
	request := types.PayoutRequest{Money: apitest.CNY("1.00"), Reason: "other", OrderNo: "o2", Payee: "bank:DE89370400440532013009, Bea"}
	if _, err := s.As(apitest.Owner).Merchant("m1").RequestPayout(t.Context(), request); !shell.RejectsField(err, "payee") {
		t.Errorf("the API answers a mistyped IBAN with %v", err)
	}
}

func TestPaidPayoutHasAMessage(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "12.30")
	message := consoletest.WordsAt(t, s.UpToDate(apitest.Agent).Get(shell.Root+"/records/"+no), "message")
	for _, want := range []string{"¥12.30", "o1", no} {
		if !strings.Contains(message, want) {
			t.Errorf("%q lacks %s", message, want)
		}
	}
}

func TestBatchTemplateAndReasons(t *testing.T) {
	t.Parallel()
	b := consoletest.NewSite(t).BrowserAs(apitest.Owner)
	for _, b.Lang = range []string{"zh-Hans", "zh-Hant", "en"} {
		page := b.Post(shell.Root+"/several", "do", "judge", "table", b.Get(shell.Root+"/several?template").HTML+"o1,1.00,shipping,,,,,\no2,1.00,mood,,,,,\n")
		page.Lacks(t, `value="ask"`)
		consoletest.WantRequested(t, b.PressOn(page, "judge", "reason_"+shell.HashOf("mood"), "reason:mood=-"), "3")
		b.PressOn(page, "judge", "reason_"+shell.HashOf("mood"), "reason:mood=other").Has(t, `value="ask"`)
	}
}

func TestStoredOrderThatTheShopLacks(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSiteWith(t, func(o *api.Options) {
		o.OrderSource = func(context.Context, string, string) (*types.OrderFacts, error) { return nil, nil }
	}, nil)
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.BrowserAs(apitest.Agent).Get(shell.Root+"/pay?order=o1").Has(t, consoletest.English("pay.not_at_shop", "order", "o1"))
}
