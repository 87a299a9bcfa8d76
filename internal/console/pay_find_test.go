package console

import (
	"context"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/rails"
)

func TestOneBoxFindsOrders(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	order := func(no, customer, item string) types.OrderPut {
		return types.OrderPut{OrderNo: no, OrderFacts: types.OrderFacts{Customer: customer, Item: item, Total: apitest.CNY("80.00")}}
	}
	orders := []types.OrderPut{order("2312110042", "lily", "Mug, call 13800138000"), order("2312220042", "mona", "Teapot")}
	if _, err := s.As(apitest.Platform).Merchant("m1").PutOrders(t.Context(), orders); err != nil {
		t.Fatal(err)
	}
	b := s.as(apitest.Agent)
	for _, text := range []string{"2312110042", "10042", "lily", "订单编号：２３１２ １１００４２。"} {
		page := b.get(Root + "/pay?find=yes&order=" + url.QueryEscape(text))
		if item := wordsAt(t, page, "item"); !strings.HasPrefix(item, "Mug") || strings.Contains(item, "13800138000") {
			t.Errorf("%s finds %q", text, item)
		}
	}
	b.get(Root+"/pay?find=yes&order=0042").has(t, "Teapot", "/pay?order=2312110042", "/pay?order=2312220042")
	if linked := b.get(Root + "/pay?order=10042"); strings.Contains(linked.html, `name="amount"`) || !strings.Contains(linked.html, `id="matches"`) {
		t.Errorf("a link opens an order that it does not name: %s", linked.html)
	}
	b.post(Root+"/pay", "key", "k", "do", "ask", "order", "10042", "amount", "1", "reason", "shipping").has(t, english("pay.unknown", "order", "10042"))
}

func TestAccountIsChecked(t *testing.T) {
	t.Parallel()
	s := newSiteWith(t, func(o *api.Options) { o.PayeeKinds = func(string) []string { return []string{rails.KindBank} } }, nil)
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	b := s.as(apitest.Owner)
	page := b.get(Root + "/pay?order=o1")
	pay := func(number, holder string, more ...string) shown {
		return b.pressOn(page, "ask", append(more, "amount", "8。5", "reason", "shipping", "payee", number, "payee_name", holder)...)
	}
	pay("alipay:13800138000, Wang", "").has(t, fragment("pay.payee.kind.other"))
	pay("DE89 3704 0044 0532 0130 09", "Bea").has(t, english("account.iban"))
	pay("4111 1111 1111 1111", "").has(t, `id="e-payee_name"`)
	pay("4111 1111 1111 1112", "Bea").has(t, english("account.card"), `name="payee_checked" value="4111111111111112"`)
	pay("4111 1111 1111 1113", "Bea", "payee_checked", "4111111111111112").has(t, english("account.card"))
	if got := pay("4111 1111 1111 1112", "Bea", "payee_checked", "4111111111111112"); !strings.HasPrefix(got.at, Root+"/records/P") || !strings.Contains(got.html, "¥8.50") {
		t.Errorf("a confirmed number: %d %s", got.status, got.html)
	}
	request := types.PayoutRequest{Money: apitest.CNY("1.00"), Reason: "other", OrderNo: "o2", Payee: "bank:DE89370400440532013009, Bea"}
	if _, err := s.As(apitest.Owner).Merchant("m1").RequestPayout(t.Context(), request); !rejectsField(err, "payee") {
		t.Errorf("the API answers a mistyped IBAN with %v", err)
	}
}

func TestPaidPayoutHasAMessage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no := s.pay("o1", "12.30")
	message := wordsAt(t, s.upToDate(apitest.Agent).get(Root+"/records/"+no), "message")
	for _, want := range []string{"¥12.30", "o1", no} {
		if !strings.Contains(message, want) {
			t.Errorf("%q lacks %s", message, want)
		}
	}
}

func TestBatchTemplateAndReasons(t *testing.T) {
	t.Parallel()
	b := newSite(t).as(apitest.Owner)
	for _, b.lang = range []string{"zh-Hans", "zh-Hant", "en"} {
		page := b.post(Root+"/several", "do", "judge", "table", b.get(Root+"/several?template").html+"o1,1.00,shipping,,,,,\no2,1.00,mood,,,,,\n")
		page.lacks(t, `value="ask"`)
		wantRequested(t, b.pressOn(page, "judge", reasonPrefix+hashOf("mood"), "reason:mood=-"), "3")
		b.pressOn(page, "judge", reasonPrefix+hashOf("mood"), "reason:mood=other").has(t, `value="ask"`)
	}
}

func TestStoredOrderThatTheShopLacks(t *testing.T) {
	t.Parallel()
	s := newSiteWith(t, func(o *api.Options) {
		o.OrderSource = func(context.Context, string, string) (*types.OrderFacts, error) { return nil, nil }
	}, nil)
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.as(apitest.Agent).get(Root+"/pay?order=o1").has(t, english("pay.not_at_shop", "order", "o1"))
}
