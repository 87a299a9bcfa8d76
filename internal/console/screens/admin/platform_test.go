package admin

import (
	"context"
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// Who runs the platform adds a merchant, finds it by its name or state, and changes what is
// said of it.
func TestPlatform(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	market := s.BrowserAs(apitest.Platform)
	profile := []string{
		"mode", "POP-SOP", "entity_type", "", "zone", "Asia/Shanghai", "currency", "cny", "policy", "standard", "self_after_sales", "yes", "wallet_open", "yes",
	}
	added := market.Confirmed(market.Post("/console/platform", append(profile, "key", "k1", "do", "register", "id", "m2", "name", "Tea & Co", "owner", "li", "phone", "13800138002")...))
	_, joined := s.Join(s.ShownText(added, "link"), "li")
	joined.Has(t, `title="Tea &amp; Co"`, "<span>li<")
	added = market.Get("/console/platform/merchants/m2")
	added.Has(t, "<h1>Tea &amp; Co</h1>", consoletest.English("platform.state.none"), "138****8002", "POP-SOP", "self_after_sales_required</code></small></th><td>"+consoletest.English("change.yes"))
	for search, want := range map[string]string{
		"": "m1 m2", "search=TEA-co": "m2", "search=M1": "m1", "search=%25": "", "service=open": "m1", "service=none": "m2", "service=open&search=tea": "", "service=suspended": "",
	} {
		page, got := market.Get("/console/platform?"+search), []string{}
		for _, m := range regexp.MustCompile(`<th scope="row"><a href="/console/platform/merchants/([^"]+)"`).FindAllStringSubmatch(page.HTML, -1) {
			got = append(got, m[1])
		}
		if strings.Join(got, " ") != want || page.Status != 200 {
			t.Errorf("%q finds %v, not %s", search, got, want)
		}
	}
	market.Get("/console/wallet?merchant=tea+C").Has(t, `<a href="/console/wallet?merchant=m2">Tea &amp; Co</a>`)
	if none := market.Get("/console/wallet?merchant=coffee"); none.Status != http.StatusNotFound || !strings.Contains(none.HTML, consoletest.English("choose.unknown", "merchant", "coffee")) {
		t.Errorf("a merchant that there is not: %d: %s", none.Status, none.HTML)
	}
	invited := market.Confirmed(market.Post(added.At, "key", "k2", "do", "invite", "why", "pilot"))
	invited.Has(t, ">"+consoletest.Heading("column.invited")+"</span>")
	if strings.Contains(invited.HTML, `value="invite"`) {
		t.Error("who is invited can be invited")
	}
	renamed := market.Post(added.At, append(profile, "key", "k3", "do", "profile", "name", "Tea House")...)
	renamed.Has(t, "<h1>Tea House</h1>")
	wrong := market.Confirmed(market.Post("/console/platform", append(profile, "key", "k4", "form_name", "register", "do", "register", "id", "m3", "name", "Third", "owner", "li", "phone", "1")...))
	wrong.Has(t, `role="alert"`, `value="Third"`)
	if eve := s.BrowserAs(apitest.Auditor).Get(added.At); strings.Contains(eve.HTML, `value="profile"`) || eve.Status != 200 {
		t.Errorf("an auditor sees %d: %s", eve.Status, eve.HTML)
	}
}

// A policy is judged before it is published; each version then says what it changed.
func TestPolicies(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	market := s.BrowserAs(apitest.Platform)
	market.Get("/console/platform/policies").Has(t, `href="/console/platform/policies/standard"`, ">market</td>")
	const at = "/console/platform/policies/standard"
	first := market.Get(at)
	first.Has(t, consoletest.English("policy.first", "is", 1))
	document := html.UnescapeString(regexp.MustCompile(`(?s)<textarea[^>]*>(.*?)</textarea>`).FindStringSubmatch(first.HTML)[1])
	changed := strings.Replace(document, `amount_max: "200.00"`, `amount_max: "150.00"`, 1)
	if changed == document {
		t.Fatalf("the form has no largest amount: %s", document)
	}
	line := consoletest.English("rule.amount_max") + ` <small class="help"><code>amount_max</code></small></th><td data-label="` + consoletest.English("policy.was") + `">CNY 200.00</td><td data-label="` +
		consoletest.English("policy.is") + `">CNY 150.00 <span class="badge wait">` + consoletest.English("policy.tighter")
	market.Post(at, "key", "k1", "do", "check", "document", changed).Has(t, consoletest.English("policy.would", "name", "standard", "version", 1), line)
	market.Post(at, "key", "k2", "do", "check", "document", changed+"amount_mix: 1\n").Has(t, `<ul class="mistakes"><li>`, "amount_mix")
	market.Get(at).Has(t, consoletest.English("policy.first", "is", 1))
	published := market.Confirmed(market.Post(at, "key", "k3", "do", "publish", "document", strings.ReplaceAll(changed, "\n", "\r\n")))
	published.Has(t, consoletest.English("policy.changes", "was", 1, "is", 2), line)
	market.Get(at+"?version=1&against=2").Has(t, consoletest.English("policy.changes", "was", 2, "is", 1), `CNY 200.00 <span class="badge good">`+consoletest.English("policy.looser"))
	market.Confirmed(market.Post("/console/platform/policies", "key", "k4", "do", "publish", "document", strings.Replace(changed, "name: standard", "name: small shops", 1))).Has(t, consoletest.English("policy.title.of", "name", "small shops"))
}

// The page about health has what the API says of rails and views.
func TestHealth(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Pay("o1", "12.30")
	s.BrowserAs(apitest.Platform).Get("/console/platform/health").Has(t, consoletest.English("health.ready"), `<th scope="row">sandbox <`, consoletest.English("health.rails.ok"), `<th scope="row">records</th>`, consoletest.English("health.view.live"))
}

// In a demo the page for payouts names an order to try with.
func TestTry(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSiteWith(t, nil, func(o *shell.Options) {
		o.Demo.Order = func(_ context.Context, merchant string) string { return map[string]string{"m1": "o3"}[merchant] }
	})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	amy := s.BrowserAs(apitest.Agent)
	amy.Get("/console/pay").Has(t, `href="/console/pay?order=o3"`)
	if page := amy.Get("/console/pay?order=o1"); strings.Contains(page.HTML, consoletest.English("pay.try")) {
		t.Error("the hint stays when an order is open")
	}
}

func TestUnknownMerchantIsNotFound(t *testing.T) {
	t.Parallel()
	consoletest.NewSite(t).BrowserAs(apitest.Platform).Get(shell.ShopsPath+"nope").HasStatus(t, 404)
}

func TestHealthWarnsOfStoppedWebhooks(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSiteWith(t, func(o *api.Options) {
		o.Upkeep.Health = func(context.Context) (types.Health, error) {
			return types.Health{Conditions: []types.Condition{{Name: "webhooks_stopped", Severity: "warning", Detail: "stopped: 2"}}}, nil
		}
	}, nil)
	s.BrowserAs(apitest.Platform).Get(shell.Root+"/platform/health").Has(t, consoletest.English("health.warns"), consoletest.English("condition.webhooks_stopped"), consoletest.English("condition.webhooks_stopped.fix"), "stopped: 2")
	home := s.BrowserAs(apitest.Platform).Get(shell.Root + "/home")
	home.Has(t, consoletest.English("condition.webhooks_stopped"), shell.Root+"/platform/health")
	home.Lacks(t, consoletest.English("todo.empty"))
	s.BrowserAs(apitest.Owner).Get(shell.Root+"/home").Lacks(t, consoletest.English("condition.webhooks_stopped"))
}

func TestMerchantLeavesInTheConsole(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	platform, owner := s.BrowserAs(apitest.Platform), s.BrowserAs(apitest.Owner)
	again := []string{"id", "m1", "name", "Other", "owner", "boss", "phone", "13800138002", "zone", "Asia/Shanghai", "currency", "CNY", "policy", "standard"}
	platform.Confirmed(press(platform, "/console/platform", "register", again...)).Has(t, consoletest.English("advice.MERCHANT_EXISTS"))

	receipt, err := s.Owner().RequestPayout(t.Context(), types.PayoutRequest{OrderNo: "o1", Reason: "shipping", Money: types.Money{Amount: "5.00", Currency: "CNY"}})
	s.Must(nil, err)
	asked := press(owner, "/console/service", "close")
	asked.Has(t, "Open payouts: 1 (")
	owner.Confirmed(asked)
	press(platform, "/console/wallet?merchant=m1", "debit", "amount", "1000.00", "reference", "all").Has(t, "Unpaid customers: 1 (")
	platform.Get("/console/platform/queues").Has(t, receipt.Value.PayoutNo, consoletest.English("platform.state.closed"))
	platform.Get("/console/records/"+receipt.Value.PayoutNo+"?merchant=m1").Has(t, consoletest.English("leaving.pay"))
	platform.Confirmed(press(platform, shell.ShopsPath+"m1", "change_owner", "id", "sun", "phone", "13600136000")).Has(t, shell.JoinPath)
	platform.Get(shell.ShopsPath+"m1").Has(t, "<dd>sun · 136****6000")
	platform.Get("/console/records/"+receipt.Value.PayoutNo+"?merchant=m1").Has(t, "boss")
}
