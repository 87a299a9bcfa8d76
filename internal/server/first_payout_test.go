package server

import (
	"encoding/json"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/text/texts"
)

const (
	domainToken = "AbCd1234EfGh5678"
	domainPath  = "/MP_verify_" + domainToken + ".txt"
)

// wechatForm is that of a shop with WeChat's public key, whose customers confirm on the claim page.
func wechatForm(t *testing.T) (*fakewechat.Server, map[string]string) {
	key := strings.ReplaceAll(string(valueOf(os.ReadFile("../../rails/wechat/testdata/merchant.pem"))), "TESTING KEY", "PRIVATE KEY")
	f := fakewechat.New(t, key)
	f.Web.Domain = "shop.example" // so that nobody confirms without our page
	return f, map[string]string{
		"mchid": fakewechat.Merchant, "appid": fakewechat.App, "serial": fakewechat.Serial, "key": key,
		"public_key_id": fakewechat.KeyID, "public_key": f.PublicKey, "app_secret": fakewechat.AppSecret, "domain_file": domainToken,
		"merchant_type": "company", "scene": "1011", "report": "赔付原因=商品破损", "perception": "退款", "remark": "补偿",
		"address": f.URL, "oauth_address": f.URL,
	}
}

func alipayForm(t *testing.T) (*fakealipay.Server, map[string]string) {
	f := fakealipay.New(t, string(valueOf(os.ReadFile("../../rails/alipay/testdata/alipayRootCert.crt"))))
	f.NeedsScene = true
	return f, map[string]string{
		"app_id": fakealipay.App, "key": f.Key, "app_cert": f.AppChain, "alipay_cert": f.Chain, "root_cert": f.Roots,
		"scene": "企业退款", "title": "补偿", "oauth": "on", "address": f.URL + "/gateway.do", "oauth_address": f.URL,
	}
}

// Without any one optional field, a payout completes, or the field is named before going live.
func TestEachOptionalFieldLeftOut(t *testing.T) {
	t.Parallel()
	named := map[string]string{
		"wechat/public_key_id": "refused", "wechat/public_key": "refused", "wechat/app_secret": "listed", "wechat/domain_file": "listed",
		"alipay/app_cert": "refused", "alipay/alipay_cert": "refused", "alipay/root_cert": "refused", "alipay/scene": "listed",
	}
	for _, kind := range []string{"wechat", "alipay"} {
		for _, field := range connection.KindOf(kind).Settings {
			if field.Required || strings.HasSuffix(field.Name, "address") { // the default is the real provider
				continue
			}
			name := kind + "/" + field.Name
			t.Run(name, func(t *testing.T) {
				if testing.Short() {
					t.Skip("long: a service for each field")
				}
				t.Parallel()
				defer failOnPanic(t)
				if got := connectWithout(t, kind, field.Name); got != named[name] {
					t.Errorf("the field is %q, want %q", got, named[name])
				}
			})
		}
	}
}

// connectWithout says how the field is named. If it is not, a payout must be in the provider's book.
func connectWithout(t *testing.T, kind, field string) string {
	ctx := t.Context()
	w := new(outside).node(t, map[string]string{"AMENDS_NATS": settings.NATSOff, "AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"})
	w.options.ClaimsAtListener = true
	gateway, _ := newProvider(t, "")
	w.write("staged/sms.yaml", "kind: webhook\naddress: "+gateway+"\nsecret: "+w.secret("sms", shopSecret))
	wechat, form := wechatForm(t)
	alipay, other := alipayForm(t)
	if kind == "alipay" {
		form = other
	}
	delete(form, field)
	w.start()

	saved := valueOf(w.api.SaveConnection(ctx, types.ConnectionSave{ConnectionSettings: types.ConnectionSettings{Kind: kind, Settings: form}}))
	if !saved.Changed {
		if !strings.Contains(saved.Findings[0].Tell, ": "+field+": ") {
			t.Errorf("the refusal does not name the field: %v", saved.Findings)
		}
		return "refused"
	}
	if lacks := valueOf(w.api.Connections(ctx)).Connections[0].Lacks; len(lacks) == 1 && strings.HasPrefix(lacks[0].Tell, field+" ") {
		return "listed"
	}
	if w.get(domainPath) == domainToken {
		wechat.Mu.Lock()
		wechat.Web.Domain = strings.TrimPrefix(w.service.Address, "http://")
		wechat.Mu.Unlock()
	}
	valueOf(w.api.GoLive(ctx, types.AdministratorProof{}))
	poll.Until(t, "the ledger is live", func() bool { return valueOf(w.api.Connections(ctx)).Live.Obstacle == types.LiveAlready })
	w.registerShop()

	var booked string
	if kind == "alipay" {
		payout := w.request("5.00", "alipay:2088123412341234")
		w.awaitStatus(payout, "PAID")
		alipay.Mu.Lock()
		defer alipay.Mu.Unlock()
		booked = alipay.Book[payout].Status
	} else {
		payout := w.request("5.00", "wechat:"+fakewechat.OpenID)
		w.confirmInWeChat(wechat, payout)
		w.awaitStatus(payout, "PAID")
		wechat.Mu.Lock()
		defer wechat.Mu.Unlock()
		booked = wechat.Book[payout].State
	}
	if booked != "SUCCESS" {
		t.Errorf("the provider's book has %s", booked)
	}
	return ""
}

// confirmInWeChat opens a payout's link, and makes the calls of the page's script.
func (w *watched) confirmInWeChat(f *fakewechat.Server, payout string) {
	open := func(address string) string {
		request := valueOf(http.NewRequestWithContext(w.t.Context(), http.MethodGet, address, nil))
		request.Header.Set("User-Agent", fakewechat.UserAgent(fakewechat.OpenID))
		response := valueOf(w.browser.Do(request))
		defer response.Body.Close()
		return string(valueOf(io.ReadAll(response.Body)))
	}
	var link types.ClaimLink
	poll.For(w.t, func() (err error) {
		link, err = w.m1.ClaimLink(w.t.Context(), payout)
		return err
	})
	var attribute []string
	poll.Until(w.t, "the page offers the confirmation", func() bool {
		attribute = regexp.MustCompile(`data-call="(.*?)"`).FindStringSubmatch(open(link.URL + "/confirm"))
		return attribute != nil
	})
	var arguments map[string]map[string]any
	decoder := json.NewDecoder(strings.NewReader(html.UnescapeString(attribute[1])))
	decoder.UseNumber()
	w.must(decoder.Decode(&arguments))
	for _, step := range [][2]string{{"config", "config"}, {"requestMerchantTransfer", "transfer"}} {
		query := url.Values{"call": {step[0]}, "url": {w.service.Address + "/claim/confirm"}}
		for name, value := range arguments[step[1]] {
			query.Set(name, fmt.Sprint(value))
		}
		if reply := open(f.URL + "/open/js/jweixin-1.6.0.js?" + query.Encode()); !strings.Contains(reply, ":ok") {
			w.t.Fatal(reply)
		}
	}
}

func formFields(settings map[string]string) (pairs []string) {
	for name, value := range settings {
		pairs = append(pairs, "set."+name, value)
	}
	return pairs
}

func (c *connecting) page(path string) string {
	c.t.Helper()
	return html.UnescapeString(c.read(c.browser.Get(c.service.Load().Address + path)))
}

func TestEveryCheckNamesWhatARailLacks(t *testing.T) {
	t.Parallel()
	c := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, node.Options{})
	ctx := t.Context()
	gateway, _ := newProvider(t, "")
	c.submit("webhook", connected, "set.address", gateway, "set.secret", shopSecret, "phone", "13800138000")
	_, form := wechatForm(t)
	check := func(saved string, incomplete bool) {
		t.Helper()
		failed := slices.DeleteFunc(valueOf(c.api.TestRails(ctx, "")).Trials, func(f types.RailTrial) bool { return f.OK })
		for place, text := range map[string]string{
			"saving": html.UnescapeString(saved), "the rail's test": fmt.Sprint(failed),
			"Go live": c.page("/console/platform/live"), "Health": c.page("/console/platform/health"),
		} {
			for _, setting := range []string{"app_secret", "claims.url"} {
				if strings.Contains(text, texts.In("en").Say("rail.lack."+setting)) != incomplete {
					t.Errorf("%s must name %s: %t", place, setting, incomplete)
				}
			}
		}
		if c.page(domainPath) != domainToken || c.page("/MP_verify_other.txt") == domainToken {
			t.Error("the staged rail's domain file is not served under its name alone")
		}
		if result := valueOf(c.api.GoLive(ctx, types.AdministratorProof{Password: adminPassword})); result.Changed == incomplete {
			t.Fatalf("going live: %+v", result)
		}
	}
	check(c.submit("wechat", `id="findings"`, append(formFields(form), "set.app_secret", "")...), true)
	c.submit("claims", connected, "set.url", c.service.Load().Address)
	check(c.submit("wechat", connected, formFields(form)...), false)
	poll.Until(t, "the ledger is live", func() bool { return valueOf(c.api.Connections(ctx)).Live.Obstacle == types.LiveAlready })
	if !strings.Contains(c.page("/console/platform/health"), asksForCode) {
		t.Error("going live has ended the unfinished SMS test")
	}
}

func TestConnectionTestQuotesTheProvider(t *testing.T) {
	t.Parallel()
	c := startConnecting(t, map[string]string{"AMENDS_WEBHOOKS_NETWORKS": "127.0.0.1"}, node.Options{})
	f, form := wechatForm(t)
	f.Web.Unlisted = "203.0.113.200"
	site := valueOf(url.Parse(c.address("")))
	c.browser.Jar.SetCookies(site, []*http.Cookie{{Name: "amends_language-" + site.Port(), Value: "zh-Hans"}})
	page := c.submit("wechat", "code 40164, request ID "+fakewechat.RID+": invalid ip 203.0.113.200", formFields(form)...)
	if !strings.Contains(page, texts.In("zh-Hans").Say("rail.cause.service_account_ip")) {
		t.Error("the page does not name the service account's allowlist")
	}
	form["app_secret"] = "a-mistyped-secret"
	c.submit("wechat", "invalid appsecret ****", formFields(form)...)
}
