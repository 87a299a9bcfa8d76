//go:build long

package acceptance

import (
	"encoding/base64"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

// No link that the console offers leads to an error, whoever follows it and however the ledger was
// set up. Everything is set up through the console's own forms, with their defaults.
func TestEveryLinkOpens(t *testing.T) {
	if testing.Short() {
		t.Skip("long: loads thousands of pages")
	}
	for _, source := range domain.PayeeSources() {
		// Each source is tried with one shop or with two, and under torture with both.
		sizes := []int{1}
		if torture.Share > 0 {
			sizes = []int{1, 2}
		} else if source == domain.PayeeSourceOrder {
			sizes = []int{2}
		}
		for _, shops := range sizes {
			t.Run(fmt.Sprint(source, "/", shops), func(t *testing.T) {
				t.Parallel()
				in := install(t)
				in.env = append([]string{"AMENDS_WEBHOOKS_NETWORKS=127.0.0.1"}, noRateLimits...)
				if source == domain.PayeeSourceClaim { // live links need a public address
					in.env = append(in.env, "AMENDS_CLAIMS_URL=https://pay.example")
				}
				s := in.serve("--nats", "off")
				people := hireStaff(t, s, source)
				admin := people["administrator"]
				requestPayouts(admin, people["agent"], source)
				if shops == 2 {
					admin.open("/console/platform").do("register", "id", "second", "name", "Second", "phone", "13800138002")
					people["second owner"] = joinFrom(admin, "sun")

				}
				followLinks(t, "sandbox", people)
				goLiveByForms(admin)
				if shops == 1 {
					admin.open("/console/wallet?book=credit").do("credit", "amount", "100", "reference", "first")
					requestPayouts(admin, people["agent"], source)
				}
				followLinks(t, "live", people)
			})
		}
	}
}

// noRateLimits is for tests that are faster than any person.
var noRateLimits = []string{"AMENDS_LIMITS_PERSON=none", "AMENDS_LIMITS_MERCHANT=none"}

// joinFrom accepts the invitation that a tab shows.
func joinFrom(inviter *tab, name string) *tab {
	inviter.t.Helper()
	return newTab(inviter.t, inviter.text("#link")).do("", "name", name, "password", password)
}

// hireStaff sets up the first shop, and returns a tab for each role.
func hireStaff(t *testing.T, s *service, source string) map[string]*tab {
	boss := newTab(t, s.url+s.setUpPath()).do("", "name", "boss", "password", password)
	boss.do("start", "name", "青禾家居", "phone", "13800138000", "payee_source", source, "read", "yes")
	people := map[string]*tab{"administrator": boss}
	people["agent"] = joinFrom(boss.open("/console/team").do("add", "id", "amy", "phone", "13900139000").do("invite"), "amy")
	for name, invited := range map[string]struct{ role, of string }{
		"finance": {"finance", ""}, "auditor": {"auditor", ""}, "accountant": {"finance", "shop"}, "inspector": {"auditor", "shop"},
	} {
		people[name] = joinFrom(boss.open("/console/platform/people").do("invite", "role", invited.role, "of", invited.of, "account", name), name)
	}
	return people
}

// requestPayouts gives the lists a payout and a cancelled order to link to.
func requestPayouts(owner, agent *tab, source string) {
	order, request := []string{"total", "300", "customer_account", "buyer"}, []string{"amount", "6", "reason", "shipping"}
	switch source {
	case domain.PayeeSourceOrder:
		order = append(order, "payee", sampleAccount)
	case domain.PayeeSourceTyped, domain.PayeeSourceNone: // Alipay needs an account
		request = append(request, "payee", sampleAccount)
	}
	if !strings.Contains(owner.open("/console/orders").text("main"), "T1") { // orders carry over
		owner.open("/console/edit/order").do("save", append(order, "order_no", "T1")...)
		owner.open("/console/edit/order").do("save", append(order, "order_no", "T2", "state", "cancelled")...)
	}
	agent.open("/console/pay?order=T1").do("ask", request...)
	if len(elements(agent.open("/console/pay?order=T2").page, "#judged")) > 0 {
		agent.t.Error("Pay offers its form for a cancelled order")
	}
}

func goLiveByForms(admin *tab) {
	t := admin.t
	roots, err := os.ReadFile("../../../../rails/alipay/testdata/alipayRootCert.crt")
	admin.must(err)
	alipay := fakealipay.New(t, string(roots))
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"id":"1"}`) }))
	t.Cleanup(gateway.Close)
	connect := func(kind string, fields ...string) {
		admin.open("/console/platform/connections/"+kind).do("save", append(fields, "password", password)...)
	}
	connect("alipay", "set.app_id", fakealipay.App, "set.key", alipay.Key, "set.app_cert", alipay.AppChain, "set.alipay_cert", alipay.Chain,
		"set.root_cert", alipay.Roots, "set.scene", "企业退款", "set.address", alipay.URL+"/gateway.do")
	connect("webhook", "set.address", gateway.URL, "set.secret", "whsec_"+base64.StdEncoding.EncodeToString([]byte(password+password)), "phone", "+8613800138000")
	if admin.open("/console/platform/live").do("go_live", "password", password).text("#is-live") == "" {
		t.Fatalf("the ledger is not live: %s", admin.text("main"))
	}
}

// followLinks starts at Home for each person. Of links that differ only in the values of their
// parameters, which can be endless, it follows one.
func followLinks(t *testing.T, mode string, people map[string]*tab) {
	for _, name := range slices.Sorted(maps.Keys(people)) {
		type link struct{ from, to string }
		b, queue, seen, paths := people[name], []link{{"", "/console"}}, map[string]bool{}, map[string]bool{}
		for ; len(queue) > 0; queue = queue[1:] {
			if b.load(http.MethodGet, queue[0].to, nil); b.status != http.StatusOK || b.at.Path == "/console/login" {
				t.Errorf("%s, %s: %s links to %s, which answers %d: %.200s", mode, name, queue[0].from, queue[0].to, b.status, b.text("main"))
				continue
			}
			paths[b.at.Path] = true
			if strings.HasPrefix(b.at.Path, "/manual/") {
				continue // the same for everyone: the console's TestManualLinks crawls it
			}
			for _, a := range elements(b.page, "a") {
				to, err := b.at.Parse(attribute(a, "href"))
				b.must(err)
				if form := to.Path + linkForm(to.RawQuery) + to.Query().Get("merchant"); to.Host == b.at.Host && !seen[form] {
					seen[form], queue = true, append(queue, link{queue[0].to, to.RequestURI()})
				}
			}
		}
		if !paths["/console/records"] || strings.Contains(name, "owner") && !paths["/console/service"] {
			t.Errorf("%s, %s: the links lead only to %v", mode, name, slices.Sorted(maps.Keys(paths)))
		}
	}
}

// An invited merchant accepts the agreement and sets a quota, and its agent pays with a code.
func TestSecondMerchantPays(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s, chromium := install(t).serve("--nats", "off"), startChromium(t)
	admin := newTab(t, s.url+s.setUpPath()).do("", "name", "boss", "password", password)
	admin.do("start", "name", "青禾家居", "phone", "13800138000", "payee_source", "order", "read", "yes")
	admin.open("/console/platform").do("register", "id", "second", "name", "Second", "phone", "13800138002")
	owner := newPerson(t, chromium, desk)
	owner.open(admin.text("#link"))
	owner.join("sun")
	owner.open(s.url + "/console/service")
	owner.do("open", "read", "yes")
	owner.press(`#service a[href="/console/team"]`)
	owner.do("add", "id", "amy", "phone", "13900139000")
	owner.do("quota", "per_payout", "20")
	owner.do("invite")

	admin.open("/console/wallet?merchant=second&book=credit").do("credit", "amount", "100", "reference", "first")
	admin.open("/console/edit/order?merchant=second").do("save", "order_no", "T1", "total", "300", "customer_account", "buyer", "payee", sampleAccount)

	amy := newPerson(t, chromium, phone)
	amy.open(owner.see("#link"))
	amy.join("amy")
	amy.open(s.url + "/console/pay?order=T1")
	amy.contains("form.payout", "20.00")
	amy.do("ask", "amount", "12.30", "reason", "shipping")
	amy.await("#sandbox-code")
	amy.do("confirm", "code", amy.see("#sandbox-code"))
	amy.await("#payment .sum .badge.good")
}
