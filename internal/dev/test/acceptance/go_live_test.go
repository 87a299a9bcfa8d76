//go:build long

package acceptance

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/internal/dev/test/pebble"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

// One command and the browser take a shop from nothing to a real payout over HTTPS.
func TestGoLiveInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	ca, in := pebble.Start(t), install(t)
	chromium := startChromium(t,
		chromedp.Flag("host-resolver-rules", ca.ChromeFlags["host-resolver-rules"]+", MAP * ~NOTFOUND"),
		chromedp.Flag("ignore-certificate-errors-spki-list", ca.ChromeFlags["ignore-certificate-errors-spki-list"]))
	roots, err := os.ReadFile("../../../../rails/alipay/testdata/alipayRootCert.crt")
	in.must(err)
	alipay, bucket := fakealipay.New(t, string(roots)), s3test.New(t)
	var code atomic.Value
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var sms struct{ Data struct{ Code string } }
		if err := json.NewDecoder(r.Body).Decode(&sms); err != nil {
			t.Error(err)
		}
		code.Store(sms.Data.Code)
		fmt.Fprint(w, `{"id":"1"}`)
	}))
	t.Cleanup(gateway.Close)

	s := &service{t: t, url: ca.URL, serving: make(chan string, 1)}
	s.cmd = in.command(t.Context(), "serve", "--domain", pebble.Domain, "--listen", "127.0.0.1:0", "--nats", "off")
	s.cmd.Env, s.cmd.Stderr = append(append(s.cmd.Env, ca.Env...), "AMENDS_WEBHOOKS_NETWORKS=127.0.0.1"), s
	in.must(s.cmd.Start())
	t.Cleanup(func() {
		if _ = s.cmd.Wait(); t.Failed() { // the end of the test's context has killed it
			t.Logf("log of the service:\n%s", s.log)
		}
	})
	poll.For(t, func() error {
		response, err := ca.Client.Get(ca.URL + "/healthz")
		if err == nil {
			response.Body.Close()
		}
		return err
	})

	boss, console := newPerson(t, chromium, desk), ca.URL+"/console"
	boss.open(ca.URL + s.setUpPath())
	boss.press(`form[action="/console/join"] button`, "name", "王芳", "password", password)
	boss.do("start", "payee_source", "claim", "read", "yes", "name", "青禾家居", "phone", "13800138000")
	link := func(payout string) *person {
		boss.open(console + "/records/" + payout)
		boss.do("show")
		address, customer := boss.see("main code"), newPerson(t, chromium, phone)
		if !strings.HasPrefix(address, ca.URL+"/") {
			t.Errorf("the claim link is %s", address)
		}
		customer.open(address)
		return customer
	}
	paid := func(payout string) {
		boss.open(console + "/records/" + payout)
		boss.await("#payment .sum .badge.good")
	}
	boss.do("ask", "amount", "6", "reason", "shipping")
	boss.await("#sandbox-code")
	simulated := boss.see("h1 small")
	boss.do("confirm", "code", boss.see("#sandbox-code"))
	link(simulated).claimTo("bea@example.com", fakealipay.Holder)
	paid(simulated)
	boss.open(console + "/edit/order")
	boss.do("save", "order_no", "T1", "total", "300", "customer_account", "爱喝茶的猫")
	boss.open(console + "/upload/paid-elsewhere")
	boss.choose("历史赔付.csv", "订单号,金额,原因,方式\nt1,8,补差价,微信红包\n")
	boss.do("preview")
	boss.picture("past-payouts")
	boss.do("import")
	boss.see("#uploaded")

	boss.open(console + "/platform/live")
	boss.see("#obstacle")
	connect := func(kind string, fields ...string) {
		boss.open(console + "/platform/connections/" + kind)
		boss.press("#save", append(fields, "password", password)...)
		boss.see("#connections")
	}
	signing := base64.StdEncoding.EncodeToString([]byte("twenty-four bytes of key"))
	connect("alipay", "set.app_id", fakealipay.App, "set.key", alipay.Key, "set.app_cert", alipay.AppChain, "set.alipay_cert", alipay.Chain,
		"set.root_cert", alipay.Roots, "set.scene", "企业退款", "set.address", alipay.URL+"/gateway.do")
	connect("webhook", "set.address", gateway.URL, "set.secret", "whsec_"+signing, "phone", "+8613800138000")
	boss.open(console + "/platform/connections/s3")
	recoveryKey := boss.call(`async (password) => {
		const button = document.querySelector("#recovery-key");
		button.form.elements.key_password.value = password;
		return (await fetch(location.href, {method: "POST", body: new URLSearchParams(new FormData(button.form, button))})).text();
	}`, password)
	s3, err := url.Parse(bucket.Address(""))
	in.must(err)
	connect("s3", "set.bucket", s3.Host, "set.endpoint", s3.Query().Get("endpoint"), "set.key_id", "test-access-key", "set.key_secret", "test-secret-key")
	boss.open(console + "/platform/live")
	boss.picture("go-live")
	boss.do("go_live", "password", password)
	boss.see("#is-live")

	boss.open(console + "/records")
	if strings.Contains(boss.see("main"), simulated) {
		t.Error("the simulated payout carried over")
	}
	boss.open(console + "/orders")
	if list := boss.see("main"); strings.Contains(list, "SAMPLE-") || !strings.Contains(list, "T1") {
		t.Errorf("the orders are not the real ones alone: %s", list)
	}
	if book := paymentsAt(alipay); len(book) > 0 {
		t.Errorf("Alipay paid %v before any real payout", book)
	}
	boss.open(console + "/wallet?book=credit")
	boss.do("credit", "amount", "12.30", "reference", "first")
	if boss.text("button[name=confirmation]") != "" {
		boss.confirm()
	}
	code.Store("")
	boss.open(console + "/pay?order=T1")
	boss.contains("#order", "微信红包")
	boss.do("ask", "amount", "12.30", "reason", "shipping")
	payout := boss.see("h1 small")
	poll.Until(t, "the SMS arrives", func() bool { return code.Load() != "" })
	boss.do("confirm", "code", code.Load().(string))
	link(payout).claimTo("bea@example.com", fakealipay.Holder)
	paid(payout)
	if book := paymentsAt(alipay); len(book) != 1 || book[0] != "SUCCESS 12.30 bea@example.com" {
		t.Errorf("Alipay's book has %v", book)
	}

	boss.open(console + "/platform/health")
	boss.await("#backup time")
	boss.contains("#health", pebble.Domain, "alipay app_cert")
	boss.picture("health")

	// The payout took all that was topped up, so nothing of the sandbox's money is there to spend.
	type wallet struct{ Available, Held, Credited, Paid string }
	var wallets []wallet
	if in.decode(&wallets, "wallet", "show", "--merchant", "shop"); len(wallets) != 1 || wallets[0] != (wallet{"0.00", "0.00", "12.30", "12.30"}) {
		t.Errorf("wallets: %+v", wallets)
	}
	in.run("fsck")
	in.run("backup", "sets")
	in.run("restore", "sets", "--home", "restored", "--secrets", in.write("key.json", []byte(recoveryKey)))
	var restored struct{ Compensated string }
	if in.decode(&restored, "orders", "show", "T1", "--merchant", "shop", "--home", "restored"); restored.Compensated != "20.30" {
		t.Errorf("the restored order has had %s", restored.Compensated)
	}
	in.must(filepath.WalkDir(in.home, func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return nil // the service renames files meanwhile
		}
		content, _ := os.ReadFile(name)
		for _, secret := range []string{password, signing, "test-secret-key", strings.Split(alipay.Key, "\n")[1]} {
			if strings.Contains(string(content), secret) {
				t.Errorf("%s contains a secret that was entered", name)
			}
		}
		return nil
	}))
}

func paymentsAt(alipay *fakealipay.Server) (book []string) {
	alipay.Mu.Lock()
	defer alipay.Mu.Unlock()
	for _, transfer := range alipay.Book {
		book = append(book, transfer.Status+" "+transfer.Amount+" "+transfer.Payee)
	}
	return book
}
