//go:build long

package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/port"
)

// claimShop is a service whose merchant offers WeChat, Alipay and a bank on a claim page with its own
// listener. Its orders name their customers by nickname only.
type claimShop struct {
	*installation
	service  *service
	public   string // the claim pages' base URL
	wechat   *fakewechat.Server
	alipay   *fakealipay.Server
	platform client.Merchant // the platform, which delivers links
	tokens   []string        // of all links
}

func openClaimShop(t *testing.T) *claimShop {
	s := &claimShop{installation: install(t)}
	listen := port.Of(t).Address()
	s.public = "http://" + listen
	policy := bytes.Replace(s.run("policy", "show", "--template"), []byte("sms_phone_hour_max: 5"), []byte("sms_phone_hour_max: 10"), 1)
	s.run("policy", "publish", s.write("policy.yaml", policy))
	s.run("merchant", "register", "m1", "--name", "青禾茶叶旗舰店", "--mode", "POP-SOP", "--phone", "13800138000", "--self-after-sales", "--wallet-open")
	s.run("service", "open", "--agreement", "1.1")
	s.run("wallet", "credit", "500.00", "--reference", "top-up")
	table := []byte("order_no,customer,total,currency,placed_at\n")
	for n := range orders {
		table = fmt.Appendf(table, "o%d,爱喝茶的猫%[1]d,300.00,CNY,%s\n", n, time.Now().Add(-time.Hour).UTC().Format(time.RFC3339))
	}
	s.run("orders", "import", s.write("orders.csv", table), "--merchant", "m1")

	s.addAlipay(true)
	bankToken := s.file("token", "bank.token", "a-token-of-the-example-bank")
	s.addRail("http", true, "address=http://"+s.startBank(), bankToken)
	key := strings.ReplaceAll(s.source("rails/wechat/testdata/merchant.pem"), "TESTING KEY", "PRIVATE KEY")
	s.wechat = fakewechat.New(t, key)
	s.wechat.Web.Domain = listen
	s.addRail("wechat", false, "mchid="+fakewechat.Merchant, "appid="+fakewechat.App, "serial="+fakewechat.Serial, "public_key_id="+fakewechat.KeyID,
		s.file("key", "wechat.pem", key), s.file("api_key", "wechat.key", fakewechat.APIKey), s.file("public_key", "wechat.pub", s.wechat.PublicKey),
		s.file("app_secret", "wechat.secret", fakewechat.AppSecret), s.file("domain_file", "MP_verify_AbCd.txt", "AbCd"),
		"address="+s.wechat.URL, "oauth_address="+otherSite(s.wechat.URL))

	s.write("home/amends.yaml", fmt.Appendf(nil, "claims:\n  url: %s\n  listen: %s\n", s.public, listen))
	traces, err := os.Create(filepath.Join(s.dir, "traces"))
	s.must(err)
	t.Cleanup(func() { traces.Close() })
	s.service = s.serveTo(traces, "--nats", "off", "--log-level", "debug", "--trace-exporter", "stdout")
	api, err := client.New(s.service.url, client.Options{Tokens: client.Token((&shop{installation: s.installation}).token("platform", "shop"))})
	s.must(err)
	s.platform = api.Merchant("m1")
	return s
}

// otherSite moves the authorization pages to another site than the claim pages, so that cookies
// behave as in production.
var otherSite = strings.NewReplacer("127.0.0.1", "localhost").Replace

func (s *claimShop) addAlipay(claimsOnly bool) {
	s.alipay = fakealipay.New(s.t, s.source("rails/alipay/testdata/alipayRootCert.crt"))
	s.alipay.Web.Callback = s.public + "/claim/callback"
	s.addRail("alipay", claimsOnly, "app_id="+fakealipay.App, "oauth=on", s.file("key", "alipay.pem", s.alipay.Key),
		s.file("app_cert", "app.crt", s.alipay.AppChain), s.file("alipay_cert", "alipay.crt", s.alipay.Chain), s.file("root_cert", "root.crt", s.alipay.Roots),
		"address="+s.alipay.URL+"/gateway.do", "oauth_address="+otherSite(s.alipay.URL))
}

// source reads a file of the repository.
func (s *claimShop) source(name string) string {
	content, err := os.ReadFile("../../../../" + name)
	s.must(err)
	return string(content)
}

// file is a setting whose value is in a file.
func (s *claimShop) file(setting, name, content string) string {
	return setting + "=file:" + filepath.Join(s.dir, s.write(name, []byte(content)))
}

func (s *claimShop) addRail(kind string, claimsOnly bool, settings ...string) {
	args := []string{"rails", "add", kind, "--keep-top-ups"}
	for _, setting := range settings {
		args = append(args, "--set", setting)
	}
	s.run(args...)
	if file := "home/rails/" + kind + ".yaml"; claimsOnly {
		s.write(file, append(s.read(file), "claims_only: true\n"...))
	}
}

// startBank runs deploy/bank, and returns its address.
func (s *claimShop) startBank() string {
	binary, address := filepath.Join(binaries, "bank"), port.Of(s.t).Address()
	if out, err := buildBank(); err != nil {
		s.t.Fatalf("build the bank: %v\n%s", err, out)
	}
	bank := exec.CommandContext(s.t.Context(), binary, "--listen", address)
	bank.Dir = s.dir
	s.must(bank.Start())
	s.t.Cleanup(func() { _ = bank.Wait() }) // the end of the test's context has killed it
	poll.For(s.t, func() error {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			conn.Close()
		}
		return err
	})
	return address
}

var buildBank = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "build", "-o", binaries, "../../../../deploy/bank").CombinedOutput()
})

// offer authorizes a payout of CNY 12.30 for the next order, and returns its number and link.
func (s *claimShop) offer(args ...string) (no, link string) {
	s.t.Helper()
	var receipt struct {
		No string `json:"payout_no"`
	}
	order := fmt.Sprint("o", len(s.tokens))
	s.decode(&receipt, append([]string{"request", "--order", order, "--amount", "12.30", "--reason", "shipping", "--note", "快递延误，非常抱歉，运费由我们承担。"}, args...)...)
	var inbox []struct{ Code string }
	if s.decode(&inbox, "inbox"); len(inbox) != 1 {
		s.t.Fatalf("the inbox has %d codes, want 1", len(inbox))
	}
	s.run("confirm", receipt.No, inbox[0].Code)
	issued, err := s.platform.ClaimLink(s.t.Context(), receipt.No)
	s.must(err)
	s.tokens = append(s.tokens, path.Base(issued.URL))
	return receipt.No, issued.URL
}

// paidByProviders is the accounts that the providers' own books show as paid, by payout.
func (s *claimShop) paidByProviders() map[string][]string {
	paid := map[string][]string{}
	add := func(reference, account string) {
		no, _ := domain.ParseReference(reference)
		paid[no] = append(paid[no], account)
	}
	s.wechat.Mu.Lock()
	defer s.wechat.Mu.Unlock()
	for reference, bill := range s.wechat.Book {
		if bill.State != "FAIL" {
			add(reference, fmt.Sprint(bill.State, " ", bill.Order.Amount, " ", bill.Order.OpenID, " ", bill.Order.Name))
		}
	}
	s.alipay.Mu.Lock()
	defer s.alipay.Mu.Unlock()
	for reference, transfer := range s.alipay.Book {
		add(reference, transfer.Status+" "+transfer.Amount+" "+transfer.Payee)
	}
	for line := range bytes.Lines(s.read("bank.jsonl")) {
		var p struct {
			Reference, State, Amount string
			Payee                    struct{ Account, Name string }
		}
		if s.must(json.Unmarshal(line, &p)); p.State != "failed" {
			add(p.Reference, p.State+" "+p.Amount+" "+p.Payee.Account+" "+p.Payee.Name)
		}
	}
	return paid
}
