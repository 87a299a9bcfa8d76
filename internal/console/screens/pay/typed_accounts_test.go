package pay

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/rails"
)

func TestBatchAccountColumns(t *testing.T) {
	t.Parallel()
	for header, row := range map[string]string{"账户类型,收款账号": "支付宝,13812340001", "客户账号,收款账号": "13812340001"} {
		s := consoletest.NewSiteWith(t, func(o *api.Options) {
			if !strings.Contains(row, ",") {
				o.PayeeKinds = func(string) []string { return []string{rails.KindAlipay} }
			}
		}, nil)
		if err := s.Shop(t.Context()); err != nil {
			t.Fatal(err)
		}
		b := s.BrowserAs(apitest.Owner)
		b.Lang = "zh-Hans"
		template := b.Get(shell.Root + "/several?template")
		template.Has(t, header, "示例")
		page := b.Post(shell.Root+"/several", "do", "judge", "table", template.HTML+"o1,3,补运费,,"+row+",张三,\n")
		page.Has(t, `value="ask"`, "支付宝 138****0001, 张**")
		page.Lacks(t, display.Say("zh-Hans", "several.bad"))
		b.Post(shell.Root+"/several", "do", "judge", "table", "订单号,金额,打款原因,收款账号,收款人姓名\no1,3,补运费,13812340001,张三").Has(t, "支付宝 138****0001, 张**")
		b.Post(shell.Root+"/several", "do", "judge", "table", "订单号,金额,打款原因,收款账户\no1,3,补运费,支付宝 13812340001 张三").Has(t, "支付宝 138****0001, 张**")
		b.Post(shell.Root+"/several", "do", "judge", "table", "订单号,金额,打款原因,收款账户\no1,3,补运费,电话 13812340001 张三").Has(t, display.Say("zh-Hans", "several.account"))
	}
}

func TestCancelledOrderLeadsTheRefusal(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Must(nil, s.Platform().PutOrder(t.Context(), "gone", types.OrderFacts{State: "cancelled", Customer: "lily", Total: apitest.CNY("80.00")}))
	b := s.Session(apitest.Agent)
	page := b.Act(shell.Root+"/pay", "ask", "order", "gone", "amount", "5", "reason", "shipping", "payee", "alipay:13812340001, Li Lei").HTML
	_, refusal, _ := strings.Cut(page, consoletest.English("problem.refused"))
	if state, payee := strings.Index(refusal, "cancelled"), strings.Index(refusal, consoletest.Fragment("refusal.PAYEE_NOT_ON_ORDER.what")[1:]); state < 0 || payee < state {
		t.Errorf("the order's state is not first: %s", page)
	}
	b.Get(shell.Root+"/pay?order=gone").Lacks(t, consoletest.English("pay.left"))
	for _, path := range []string{"/orders?q=gone", "/orders/gone", "/pay?order=lily", "/pay?order=gone"} {
		b.Get(shell.Root+path).Lacks(t, `href="/console/pay?order=gone`)
	}
}

func TestRequesterChecksTypedAccount(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	page := s.Ask(s.Amy, "6.00", "payee_kind", "alipay", "payee", "13812340001", "payee_name", "Li Lei")
	page.Has(t, "<dd>13812340001</dd>", "<dd>Li Lei</dd>", `name="code"`, "data-position")
	for _, b := range []*consoletest.Browser{s.Amy, s.Wang} {
		b.Get(page.At).Lacks(t, "13812340001")
	}
	s.Wang.Post(page.At, "do", "ask").Lacks(t, `id="typed"`)
	s.EnterCode(s.Amy, page)
}

func TestOneShopHints(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.Wang.Post(shell.PlatformPath, "do", "register", "id", "m2").Has(t, "So far wang owns every shop")
	s.Wang.Get(shell.Root+"/wallet").Has(t, `id="top-up"`)
	topUp := s.Wang.Get(shell.Root + "/wallet?book=credit")
	topUp.Has(t, `value="credit"`)
	topUp.Lacks(t, `value="debit"`)
	s.Amy.Get(shell.Root+"/wallet").Lacks(t, `id="top-up"`)
}

func TestRecordsFindLastDigits(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	for _, no := range []string{"2312117788", "2312227788"} {
		s.Must(nil, s.Platform().PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Customer: "buyer-" + no, Total: apitest.CNY("80.00")}))
	}
	no := s.Refuse("2312117788")
	b := s.Session(apitest.Owner)
	b.Get(shell.Root+"/records?search=17788").Has(t, "/records/"+no, consoletest.English("short.label.state.REFUSED"))
	b.Get(shell.Root+"/records?search=7788").Has(t, "search=2312117788", "search=2312227788")
	b.Get(shell.Root+"/records/"+no).Lacks(t, consoletest.English("attachment.fetch"))
	b.Get(shell.Root+"/report?month="+clocktest.Now().AddDate(1, 0, 0).Format("2006-01")).Has(t, `id="latest"`)
}

func TestTeamMarksSupervisors(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b, mark := s.BrowserAs(apitest.Owner), ">"+consoletest.English("team.supervisor")+"<"
	b.Get(shell.Root+"/team").Lacks(t, mark)
	b.Act(shell.Root+"/team/amy", "grant", "may", "view", "may", "approve")
	b.Get(shell.Root+"/team").Has(t, mark)
}

func TestRecordsFindTheOwnerByTheNameShown(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	owners, agents := consoletest.PayoutAt(s.Ask(s.Wang, "6.00")), consoletest.PayoutAt(s.Ask(s.Amy, "7.00"))
	offered := htmlform.Attribute(consoletest.ReadDocument(t, s.Wang.Get(shell.Root+"/records")).Find("id", "agents").FirstChild, "value")
	page := s.Wang.Get(shell.Root + "/records?agent=" + offered)
	page.Has(t, owners)
	page.Lacks(t, agents)
}

func TestPaySaysThatNotesAreMasked(t *testing.T) {
	t.Parallel()
	consoletest.NewSite(t).BrowserAs(apitest.Agent).Get(shell.Root+"/pay?order=o1").Has(t, `aria-describedby="h-internal_note"`, consoletest.English("pay.notes.masked"))
}

func TestOwnerExemptsTypedAccounts(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	exempt := func(typed string) consoletest.Shown {
		return s.Wang.Act(shell.Root+"/team", "exempt", "upto", "10", "typed_accounts", typed)
	}
	s.Wang.Get(shell.Root+"/team").Has(t, `name="typed_accounts" value="yes" checked`)
	exempt("").Has(t, consoletest.English("team.exemption.typed.off"), `name="typed_accounts" value="yes">`)
	s.Ask(s.Amy, "8.00", "payee", "6200000000000013 林梅").Has(t, `name="code"`)

	exempt("yes").Has(t, consoletest.English("team.exemption.typed.on"))
	paid := s.Amy.Confirmed(s.Ask(s.Amy, "8.00", "payee", "6200000000000021 孙丽"))
	s.AwaitStatus(consoletest.PayoutAt(paid), "PAID")
	if !s.ConclusionOf(paid).NeedsReview {
		t.Error("the exempt payout needs no review")
	}
	s.Audited(domain.SMSExemptionSet{}, [2]string{"typed_accounts", "unknown"})
}

func TestStoredPlaceholderIsNoCustomer(t *testing.T) {
	t.Parallel()
	var o api.Options
	s, ctx := consoletest.NewClearingSite(t, func(given *api.Options) { o = *given }), t.Context()
	for name, identifies := range map[string]bool{"微信用户": false, "lily": true} {
		issued, err := o.Vault.At("m1").Issue(ctx, vault.Customer, "", name) // as 0.7.0 did
		s.Must(nil, err)
		no := fmt.Sprint("old-", identifies)
		stored := domain.OrderFacts{ID: no, State: "completed", Customer: issued[0].Pseudonym, Total: domain.Money{Minor: 80_00, Currency: "CNY"}}
		for _, stored.ID = range []string{no, "earlier-" + no} {
			s.Must(o.Orders.Merge(ctx, "m1", orders.Patch{Facts: stored, CustomerNamespace: "web"}))
		}
		paid := s.Send(consoletest.TypedRequest("earlier-"+no, "8.00", no, "林梅"), "PAID")
		_, err = s.Owner().CheckPayout(ctx, types.PayoutRequest{OrderNo: no, Money: apitest.CNY("9.00"), Reason: "other", PayeeOf: paid})
		if shell.RejectsField(err, "payee_of") == identifies {
			t.Errorf("the last account of %s: %v", name, err)
		}

		if _, err := s.Owner().SetCustomerMark(ctx, types.CustomerMarkChange{OrderNo: no, Marked: true}); (err == nil) != identifies {
			t.Errorf("marking %s: %v", name, err)
		}
		again := types.OrderFacts{State: "completed", Customer: "微信用户", Total: apitest.CNY("80.00")}
		s.Must(s.Platform().PutOrders(ctx, []types.OrderPut{{OrderNo: no, OrderFacts: again, Merge: &types.OrderMerge{}}}))
		if asks := strings.Contains(s.Amy.Get(shell.Root+"/pay?order="+no).HTML, `name="customer_account"`); asks == identifies {
			t.Errorf("%s after an import: Pay asks for the customer: %t", name, asks)
		}
	}
}
