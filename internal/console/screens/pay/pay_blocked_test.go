package pay

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestPayAsksForAMaskedCustomer(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	placed := clocktest.Now().Add(-time.Hour)
	facts := types.OrderFacts{State: "交易成功", Customer: "t**", Total: apitest.CNY("300.00"), PlacedAt: &placed, CompletedAt: &placed}
	if err := s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), "T1", facts); err != nil {
		t.Fatal(err)
	}
	b := s.BrowserAs(apitest.Agent)
	if strings.Contains(b.Get(shell.Root+"/pay?order=o1").HTML, `name="customer_account"`) {
		t.Error("an order with a customer asks for one")
	}
	page := b.Get(shell.Root + "/pay?order=T1")
	page.Has(t, `name="customer_account"`, consoletest.Heading("label.order_state.completed"))
	ask := func(customer, amount string) consoletest.Shown {
		return b.PressOn(page, "ask", "amount", amount, "reason", "shipping", "customer_account", customer)
	}
	ask("", "5.00").Has(t, `id="e-customer_account"`)
	ask("t**", "5.00").Has(t, `id="e-customer_account"`)
	ask("tb_buyer", "").Has(t, consoletest.English("pay.amount.missing"), `value="tb_buyer"`)
	no, ok := strings.CutPrefix(ask("tb_buyer", "5.00").At, shell.Root+"/records/")
	if !ok {
		t.Fatal("no payout was requested")
	}
	if p, err := s.As(apitest.Owner).Merchant("m1").Payout(t.Context(), no); err != nil || p.Customer == "" || p.Status != "AWAITING_SMS" {
		t.Errorf("%+v, %v", p, err)
	}
}

// A rail needs an account for o1, and can pay that of o2.
func TestPayAsksForThePayeeThatARailNeeds(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSiteWith(t, nil, func(o *shell.Options) {
		api := o.API
		o.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasSuffix(r.URL.Path, "/limits") && r.URL.Query().Get("order_no") == "o1" {
				w.Header().Set("Content-Type", "application/json")
				_, _ = io.WriteString(w, `{"obstacles":[],"amounts":[],"needs_payee":true}`)
				return
			}
			api.ServeHTTP(w, r)
		})
	})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	b := s.BrowserAs(apitest.Agent)
	for order, payee := range map[string]string{"o1": "alipay:13800138000, Wang Ming", "o2": ""} {
		page := b.Get(shell.Root + "/pay?order=" + order)
		if asks := consoletest.HasAttribute(consoletest.ReadDocument(t, page).Find("name", "payee"), "required"); asks != (payee != "") {
			t.Errorf("%s asks for a payee: %t", order, asks)
		}
		if got := b.PressOn(page, "ask", "amount", "5.00", "reason", "shipping", "payee", payee); !strings.HasPrefix(got.At, shell.Root+"/records/P") {
			t.Errorf("%s: %d %s", order, got.Status, got.HTML)
		}
	}
}

// Pages offer only what can succeed, and say why the rest is missing.
func TestBlockedPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	ctx, owner, platform := t.Context(), s.As(apitest.Owner).Merchant("m1"), s.As(apitest.Platform).Merchant("m1")
	p := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "quality", OrderNo: "o1"})
	done := func(_ client.Answer[types.Changed], err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check := func(as client.Token, stopped, blocked bool) {
		t.Helper()
		b := s.UpToDate(as)
		home, page := b.Get(shell.Root+"/home").HTML, b.Get(shell.Root+"/records/"+p.PayoutNo).HTML
		if strings.Contains(home, `id="stopped"`) != stopped || strings.Contains(home, `class="button main" href="/console/pay"`) == stopped {
			t.Errorf("%s, stopped %t: %s", as, stopped, home)
		}
		for part, want := range map[string]bool{`id="blocked"`: blocked, `name="code"`: !blocked, `value="resend"`: !blocked, `value="cancel"`: true} {
			if strings.Contains(page, part) != want {
				t.Errorf("%s, blocked %t: the page has %s: %t", as, blocked, part, !want)
			}
		}
	}
	done(owner.SuspendService(ctx, "holiday"))
	check(apitest.Owner, true, true)
	check(apitest.Agent, true, true)
	done(owner.ResumeService(ctx))
	check(apitest.Agent, false, false)
	done(owner.RemoveAgent(ctx, "amy"))
	check(apitest.Owner, false, true)
	done(platform.Suspend(ctx, "review"))
	check(apitest.Owner, true, true)
}
