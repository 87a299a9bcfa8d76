package console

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
)

// has fails unless a page shows all of some texts.
func (p shown) has(t *testing.T, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(p.html, text) {
			t.Errorf("%s, %d: there is no %q in\n%s", p.at, p.status, text, p.html)
		}
	}
}

// Who runs the platform adds a merchant, finds it by its name or state, and changes what is
// said of it.
func TestPlatform(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	market := s.as(apitest.Platform)
	profile := []string{
		"mode", "POP-SOP", "entity_type", "", "zone", "Asia/Shanghai", "currency", "cny", "policy", "standard", "self_after_sales", "yes", "wallet_open", "yes",
	}
	added := market.confirmed(market.post("/console/platform", append(profile, "key", "k1", "do", "register", "id", "m2", "name", "Tea & Co", "owner", "li", "phone", "13800138002")...))
	_, joined := s.join(s.shownText(added, "link"), "li")
	joined.has(t, `title="Tea &amp; Co"`, "<span>li<")
	added = market.get("/console/platform/merchants/m2")
	added.has(t, "<h1>Tea &amp; Co</h1>", english("platform.state.none"), "138****8002", "POP-SOP", "self_after_sales_required</code></small></th><td>"+english("change.yes"))
	for search, want := range map[string]string{
		"": "m1 m2", "search=TEA-co": "m2", "search=M1": "m1", "search=%25": "", "service=open": "m1", "service=none": "m2", "service=open&search=tea": "", "service=suspended": "",
	} {
		page, got := market.get("/console/platform?"+search), []string{}
		for _, m := range regexp.MustCompile(`<th scope="row"><a href="/console/platform/merchants/([^"]+)"`).FindAllStringSubmatch(page.html, -1) {
			got = append(got, m[1])
		}
		if strings.Join(got, " ") != want || page.status != 200 {
			t.Errorf("%q finds %v, not %s", search, got, want)
		}
	}
	market.get("/console/wallet?merchant=tea+C").has(t, `<a href="/console/wallet?merchant=m2">Tea &amp; Co</a>`)
	if none := market.get("/console/wallet?merchant=coffee"); none.status != http.StatusNotFound || !strings.Contains(none.html, english("choose.unknown", "merchant", "coffee")) {
		t.Errorf("a merchant that there is not: %d: %s", none.status, none.html)
	}
	invited := market.confirmed(market.post(added.at, "key", "k2", "do", "invite", "why", "pilot"))
	invited.has(t, ">"+heading("column.invited")+"</span>")
	if strings.Contains(invited.html, `value="invite"`) {
		t.Error("who is invited can be invited")
	}
	renamed := market.post(added.at, append(profile, "key", "k3", "do", "profile", "name", "Tea House")...)
	renamed.has(t, "<h1>Tea House</h1>")
	wrong := market.confirmed(market.post("/console/platform", append(profile, "key", "k4", "form_name", "register", "do", "register", "id", "m3", "name", "Third", "owner", "li", "phone", "1")...))
	wrong.has(t, `role="alert"`, `value="Third"`)
	if eve := s.as(apitest.Auditor).get(added.at); strings.Contains(eve.html, `value="profile"`) || eve.status != 200 {
		t.Errorf("an auditor sees %d: %s", eve.status, eve.html)
	}
}

// A policy is judged before it is published; each version then says what it changed.
func TestPolicies(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	market := s.as(apitest.Platform)
	market.get("/console/platform/policies").has(t, `href="/console/platform/policies/standard"`, ">market</td>")
	const at = "/console/platform/policies/standard"
	first := market.get(at)
	first.has(t, english("policy.first", "is", 1))
	document := html.UnescapeString(regexp.MustCompile(`(?s)<textarea[^>]*>(.*?)</textarea>`).FindStringSubmatch(first.html)[1])
	changed := strings.Replace(document, `amount_max: "200.00"`, `amount_max: "150.00"`, 1)
	if changed == document {
		t.Fatalf("the form has no largest amount: %s", document)
	}
	line := english("rule.amount_max") + ` <small class="help"><code>amount_max</code></small></th><td data-label="` + english("policy.was") + `">CNY 200.00</td><td data-label="` +
		english("policy.is") + `">CNY 150.00 <span class="badge wait">` + english("policy.tighter")
	market.post(at, "key", "k1", "do", "check", "document", changed).has(t, english("policy.would", "name", "standard", "version", 1), line)
	market.post(at, "key", "k2", "do", "check", "document", changed+"amount_mix: 1\n").has(t, `<ul class="mistakes"><li>`, "amount_mix")
	market.get(at).has(t, english("policy.first", "is", 1))
	published := market.confirmed(market.post(at, "key", "k3", "do", "publish", "document", strings.ReplaceAll(changed, "\n", "\r\n")))
	published.has(t, english("policy.changes", "was", 1, "is", 2), line)
	market.get(at+"?version=1&against=2").has(t, english("policy.changes", "was", 2, "is", 1), `CNY 200.00 <span class="badge good">`+english("policy.looser"))
	market.confirmed(market.post("/console/platform/policies", "key", "k4", "do", "publish", "document", strings.Replace(changed, "name: standard", "name: small shops", 1))).has(t, english("policy.title.of", "name", "small shops"))
}

// The page about health has what the API says of rails and views.
func TestHealth(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.pay("o1", "12.30")
	s.as(apitest.Platform).get("/console/platform/health").has(t, english("health.ready"), `<th scope="row">sandbox <`, english("health.rails.ok"), `<th scope="row">records</th>`, english("health.view.live"))
}

// In a demo the page for payouts names an order to try with.
func TestTry(t *testing.T) {
	t.Parallel()
	s := newSiteWith(t, nil, func(o *Options) {
		o.Demo.Order = func(_ context.Context, merchant string) string { return map[string]string{"m1": "o3"}[merchant] }
	})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	amy := s.as(apitest.Agent)
	amy.get("/console/pay").has(t, `href="/console/pay?order=o3"`)
	if page := amy.get("/console/pay?order=o1"); strings.Contains(page.html, english("pay.try")) {
		t.Error("the hint stays when an order is open")
	}
}

func TestUnknownMerchantIsNotFound(t *testing.T) {
	t.Parallel()
	newSite(t).as(apitest.Platform).get(shopsPath+"nope").hasStatus(t, 404)
}

func TestHealthWarnsOfStoppedWebhooks(t *testing.T) {
	t.Parallel()
	s := newSiteWith(t, func(o *api.Options) {
		o.Upkeep.Health = func(context.Context) (types.Health, error) {
			return types.Health{Conditions: []types.Condition{{Name: "webhooks_stopped", Severity: "warning", Detail: "stopped: 2"}}}, nil
		}
	}, nil)
	s.as(apitest.Platform).get(Root+"/platform/health").has(t, english("health.warns"), english("condition.webhooks_stopped"), english("condition.webhooks_stopped.fix"), "stopped: 2")
	home := s.as(apitest.Platform).get(Root + "/home")
	home.has(t, english("condition.webhooks_stopped"), Root+"/platform/health")
	home.lacks(t, english("todo.empty"))
	s.as(apitest.Owner).get(Root+"/home").lacks(t, english("condition.webhooks_stopped"))
}

func TestMerchantLeavesInTheConsole(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	platform, owner := s.as(apitest.Platform), s.as(apitest.Owner)
	again := []string{"id", "m1", "name", "Other", "owner", "boss", "phone", "13800138002", "zone", "Asia/Shanghai", "currency", "CNY", "policy", "standard"}
	platform.confirmed(press(platform, "/console/platform", "register", again...)).has(t, english("advice.MERCHANT_EXISTS"))

	receipt, err := s.owner().RequestPayout(t.Context(), types.PayoutRequest{OrderNo: "o1", Reason: "shipping", Money: types.Money{Amount: "5.00", Currency: "CNY"}})
	s.must(nil, err)
	asked := press(owner, "/console/service", "close")
	asked.has(t, "Open payouts: 1 (")
	owner.confirmed(asked)
	press(platform, "/console/wallet?merchant=m1", "debit", "amount", "1000.00", "reference", "all").has(t, "Unpaid customers: 1 (")
	platform.get("/console/platform/queues").has(t, receipt.Value.PayoutNo, english("platform.state.closed"))
	platform.get("/console/records/"+receipt.Value.PayoutNo+"?merchant=m1").has(t, english("leaving.pay"))
	platform.confirmed(press(platform, shopsPath+"m1", "change_owner", "id", "sun", "phone", "13600136000")).has(t, joinPath)
	platform.get(shopsPath+"m1").has(t, "<dd>sun · 136****6000")
	platform.get("/console/records/"+receipt.Value.PayoutNo+"?merchant=m1").has(t, "boss")
}
