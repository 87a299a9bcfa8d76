package console

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/rails"
)

func TestBatchAccountColumns(t *testing.T) {
	t.Parallel()
	for header, row := range map[string]string{"账户类型,收款账号": "支付宝,13812340001", "客户账号,收款账号": "13812340001"} {
		s := newSiteWith(t, func(o *api.Options) {
			if !strings.Contains(row, ",") {
				o.PayeeKinds = func(string) []string { return []string{rails.KindAlipay} }
			}
		}, nil)
		if err := s.Shop(t.Context()); err != nil {
			t.Fatal(err)
		}
		b := s.as(apitest.Owner)
		b.lang = "zh-Hans"
		template := b.get(Root + "/several?template")
		template.has(t, header, "示例")
		page := b.post(Root+"/several", "do", "judge", "table", template.html+"o1,3,补运费,,"+row+",张三,\n")
		page.has(t, `value="ask"`, "支付宝 138****0001, 张**")
		page.lacks(t, say("zh-Hans", "several.bad"))
		b.post(Root+"/several", "do", "judge", "table", "订单号,金额,打款原因,收款账号,收款人姓名\no1,3,补运费,13812340001,张三").has(t, "支付宝 138****0001, 张**")
		b.post(Root+"/several", "do", "judge", "table", "订单号,金额,打款原因,收款账户\no1,3,补运费,支付宝 13812340001 张三").has(t, "支付宝 138****0001, 张**")
		b.post(Root+"/several", "do", "judge", "table", "订单号,金额,打款原因,收款账户\no1,3,补运费,电话 13812340001 张三").has(t, say("zh-Hans", "several.account"))
	}
}

func TestCancelledOrderLeadsTheRefusal(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	s.must(nil, s.platform().PutOrder(t.Context(), "gone", types.OrderFacts{State: "cancelled", Customer: "lily", Total: apitest.CNY("80.00")}))
	b := s.session(apitest.Agent)
	page := b.act(Root+"/pay", "ask", "order", "gone", "amount", "5", "reason", "shipping", "payee", "alipay:13812340001, Li Lei").html
	_, refusal, _ := strings.Cut(page, english("problem.refused"))
	if state, payee := strings.Index(refusal, "cancelled"), strings.Index(refusal, fragment("refusal.PAYEE_NOT_ON_ORDER.what")[1:]); state < 0 || payee < state {
		t.Errorf("the order's state is not first: %s", page)
	}
	b.get(Root+"/pay?order=gone").lacks(t, english("pay.left"))
	for _, path := range []string{"/orders?q=gone", "/orders/gone", "/pay?order=lily", "/pay?order=gone"} {
		b.get(Root+path).lacks(t, `href="/console/pay?order=gone`)
	}
}

func TestRequesterChecksTypedAccount(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	page := s.ask(s.amy, "6.00", "payee_kind", "alipay", "payee", "13812340001", "payee_name", "Li Lei")
	page.has(t, "<dd>13812340001</dd>", "<dd>Li Lei</dd>", `name="code"`, "data-position")
	for _, b := range []*browser{s.amy, s.wang} {
		b.get(page.at).lacks(t, "13812340001")
	}
	s.wang.post(page.at, "do", "ask").lacks(t, `id="typed"`)
	s.enterCode(s.amy, page)
}

func TestMessageNamesTheKindOfAccount(t *testing.T) {
	t.Parallel()
	v := &visit{lang: "zh-Hans"}
	v.about.Profile.Name = "青禾"
	if got := customerMessage(v, &types.Payout{Money: apitest.CNY("5.00"), Payee: "alipay:139****5678, 李**"}); !strings.Contains(got, "支付宝 139****5678") {
		t.Error(got)
	}
}

func TestOneShopHints(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.wang.post(platformPath, "do", "register", "id", "m2").has(t, "So far wang owns every shop")
	s.wang.get(Root+"/wallet").has(t, `id="top-up"`)
	topUp := s.wang.get(Root + "/wallet?book=credit")
	topUp.has(t, `value="credit"`)
	topUp.lacks(t, `value="debit"`)
	s.amy.get(Root+"/wallet").lacks(t, `id="top-up"`)
}

func TestRecordsFindLastDigits(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	for _, no := range []string{"2312117788", "2312227788"} {
		s.must(nil, s.platform().PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Customer: "buyer-" + no, Total: apitest.CNY("80.00")}))
	}
	no := s.refuse("2312117788")
	b := s.session(apitest.Owner)
	b.get(Root+"/records?search=17788").has(t, "/records/"+no, english("short.label.state.REFUSED"))
	b.get(Root+"/records?search=7788").has(t, "search=2312117788", "search=2312227788")
	b.get(Root+"/records/"+no).lacks(t, english("attachment.fetch"))
	b.get(Root+"/report?month="+clocktest.Now().AddDate(1, 0, 0).Format("2006-01")).has(t, `id="latest"`)
}

func TestTeamMarksSupervisors(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b, mark := s.as(apitest.Owner), ">"+english("team.supervisor")+"<"
	b.get(Root+"/team").lacks(t, mark)
	b.act(Root+"/team/amy", "grant", "may", "view", "may", "approve")
	b.get(Root+"/team").has(t, mark)
}

func TestRecordsFindTheOwnerByTheNameShown(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	owners, agents := payoutAt(s.ask(s.wang, "6.00")), payoutAt(s.ask(s.amy, "7.00"))
	offered := attribute(readDocument(t, s.wang.get(Root+"/records")).find("id", "agents").FirstChild, "value")
	page := s.wang.get(Root + "/records?agent=" + offered)
	page.has(t, owners)
	page.lacks(t, agents)
}

func TestPaySaysThatNotesAreMasked(t *testing.T) {
	t.Parallel()
	newSite(t).as(apitest.Agent).get(Root+"/pay?order=o1").has(t, `aria-describedby="h-internal_note"`, english("pay.notes.masked"))
}

func TestOwnerExemptsTypedAccounts(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	exempt := func(typed string) shown {
		return s.wang.act(Root+"/team", "exempt", "upto", "10", "typed_accounts", typed)
	}
	s.wang.get(Root+"/team").has(t, `name="typed_accounts" value="yes" checked`)
	exempt("").has(t, english("team.exemption.typed.off"), `name="typed_accounts" value="yes">`)
	s.ask(s.amy, "8.00", "payee", "6200000000000013 林梅").has(t, `name="code"`)

	exempt("yes").has(t, english("team.exemption.typed.on"))
	paid := s.amy.confirmed(s.ask(s.amy, "8.00", "payee", "6200000000000021 孙丽"))
	s.awaitStatus(payoutAt(paid), "PAID")
	if !s.conclusion(paid).NeedsReview {
		t.Error("the exempt payout needs no review")
	}
	s.audited(domain.SMSExemptionSet{}, [2]string{"typed_accounts", "unknown"})
}

func TestStoredPlaceholderIsNoCustomer(t *testing.T) {
	t.Parallel()
	var o api.Options
	s, ctx := newClearingSite(t, func(given *api.Options) { o = *given }), t.Context()
	for name, identifies := range map[string]bool{"微信用户": false, "lily": true} {
		issued, err := o.Vault.At("m1").Issue(ctx, vault.Customer, "", name) // as 0.7.0 did
		s.must(nil, err)
		no := fmt.Sprint("old-", identifies)
		stored := domain.OrderFacts{ID: no, State: "completed", Customer: issued[0].Pseudonym, Total: domain.Money{Minor: 80_00, Currency: "CNY"}}
		for _, stored.ID = range []string{no, "earlier-" + no} {
			s.must(o.Orders.Merge(ctx, "m1", orders.Patch{Facts: stored, CustomerNamespace: "web"}))
		}
		paid := s.send(typedRequest("earlier-"+no, "8.00", no, "林梅"), "PAID")
		_, err = s.owner().CheckPayout(ctx, types.PayoutRequest{OrderNo: no, Money: apitest.CNY("9.00"), Reason: "other", PayeeOf: paid})
		if rejectsField(err, "payee_of") == identifies {
			t.Errorf("the last account of %s: %v", name, err)
		}

		if _, err := s.owner().SetCustomerMark(ctx, types.CustomerMarkChange{OrderNo: no, Marked: true}); (err == nil) != identifies {
			t.Errorf("marking %s: %v", name, err)
		}
		again := types.OrderFacts{State: "completed", Customer: "微信用户", Total: apitest.CNY("80.00")}
		s.must(s.platform().PutOrders(ctx, []types.OrderPut{{OrderNo: no, OrderFacts: again, Merge: &types.OrderMerge{}}}))
		if asks := strings.Contains(s.amy.get(Root+"/pay?order="+no).html, `name="customer_account"`); asks == identifies {
			t.Errorf("%s after an import: Pay asks for the customer: %t", name, asks)
		}
	}
}
