//go:build long

package acceptance

import (
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/internal/network/port"
)

// A live shop that collects through Alipay and WeChat pays an order of each, and nobody types an account.
func TestBothProvidersPayTheirOrders(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := &trialShop{claimShop: &claimShop{installation: install(t)}, listen: port.Of(t).Address(), codes: map[string]string{}, live: true}
	gateway, chromium := httptest.NewServer(http.HandlerFunc(s.receive)), startChromium(t)
	t.Cleanup(gateway.Close)
	key := strings.ReplaceAll(s.source("rails/wechat/testdata/merchant.pem"), "TESTING KEY", "PRIVATE KEY")
	s.alipay, s.wechat = fakealipay.New(t, s.source("rails/alipay/testdata/alipayRootCert.crt")), fakewechat.New(t, key)
	s.wechat.Web.Domain = s.listen
	s.must(os.MkdirAll(s.home, 0o700))
	s.write("home/amends.yaml", []byte("webhooks: {networks: 127.0.0.1}\n"))
	s.write("bank.jsonl", nil)
	s.service = s.serve("--nats", "off", "--listen", s.listen)

	boss, console := newPerson(t, chromium, desk), s.service.url+"/console"
	boss.open(s.service.url + s.service.setUpPath())
	boss.press(`form[action="/console/join"] button`, "name", "王芳", "password", password)
	boss.do("start", "payee_source", "order", "read", "yes", "name", "青禾家居", "phone", "13800138000")
	connect := func(kind string, fields ...string) {
		boss.open(console + "/platform/connections/" + kind)
		boss.press("#save", append(fields, "password", password)...)
		boss.see("#connections")
	}
	connect("alipay", "set.app_id", fakealipay.App, "set.key", s.alipay.Key, "set.app_cert", s.alipay.AppChain, "set.alipay_cert", s.alipay.Chain,
		"set.root_cert", s.alipay.Roots, "set.scene", "企业退款", "set.address", s.alipay.URL+"/gateway.do")
	connect("claims", "set.url", s.service.url)
	connect("wechat", "set.mchid", fakewechat.Merchant, "set.appid", fakewechat.App, "set.serial", fakewechat.Serial, "set.key", key,
		"set.domain_file", "AbCd1234EfGh5678", "set.public_key_id", fakewechat.KeyID, "set.public_key", s.wechat.PublicKey,
		"set.app_secret", fakewechat.AppSecret, "set.address", s.wechat.URL, "set.oauth_address", s.wechat.URL)
	connect("webhook", "set.address", gateway.URL, "set.secret", "whsec_"+strings.Repeat("abcd", 8), "phone", "+8613800138000")
	boss.open(console + "/platform/live")
	boss.do("go_live", "password", password)
	boss.see("#is-live")
	s.run("wallet", "credit", "100.00", "--reference", "first", "--merchant", "shop")
	s.run("orders", "import", "--merchant", "shop", s.write("orders.csv",
		[]byte("order_no,customer,total,currency,payee\nA1,anna,80,CNY,alipay:"+alipayUser+"\nW1,wei,80,CNY,wechat:"+knownUser+"\n")))

	boss.open(console + "/pay?order=A1")
	boss.do("ask", "amount", "6", "reason", "shipping")
	byAlipay := boss.see("h1 small")
	boss.do("confirm", "code", s.code("", byAlipay))
	boss.await("#payment .sum .badge.good")

	boss.open(console + "/pay?order=W1")
	boss.do("ask", "amount", "7", "reason", "shipping")
	boss.confirm()
	byWechat := boss.see("h1 small")
	boss.await("#payment button[value=show]")
	boss.do("show")
	customer := newPhone(chromium, t, fakewechat.UserAgent(knownUser))
	defer customer.close()
	customer.open(boss.see("#link code"))
	customer.follow("#confirm")
	customer.see(paidPage)

	want := map[string][]string{byAlipay: {"SUCCESS 6.00 " + alipayUser}, byWechat: {"SUCCESS 700 " + knownUser + " "}}
	if diff := cmp.Diff(want, s.paidByProviders()); diff != "" {
		t.Errorf("the providers' books (-want +got):\n%s", diff)
	}
}
