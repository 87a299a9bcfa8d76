//go:build long

package acceptance

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

// A shop that was set up in the console alone loses its machine again and again. It is restored with
// the recovery key and the bucket's credentials, and the lost server returns each time.
func TestDisasterDrillFromTheConsole(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	const rounds = 3
	in := install(t)
	server := setUpForDrill(in, rounds+1)
	merchant := func(s *service) client.Merchant {
		c, err := client.New(s.url, client.Options{Tokens: client.Token((&shop{installation: in}).token("platform", "desk")), Patience: hangTimeout})
		in.must(err)
		return c.Merchant("shop")
	}
	payments := func() int { return bytes.Count(in.read("bank.jsonl"), []byte("\n")) }
	request := func(n int) []string {
		return []string{"request", "--merchant", "shop", "--order", fmt.Sprint("T", n), "--amount", "6", "--reason", "shipping", "--payee", "bank:" + cardNumber(n) + ", 李四"}
	}
	for round := range rounds {
		in.run(request(round)...)
		poll.Until(t, "the bank has paid", func() bool { return payments() > round })
		in.must(server.cmd.Process.Kill())
		<-server.ended
		lost := *in
		returns := func() {
			old := lost.serve("--nats", "off")
			defer old.stop()
			_ = lost.command(in.waiting(), append(request(rounds), "--timeout", "3s")...).Run() // accepted or not, it must not be paid
			poll.Until(t, "the old server has stopped paying", func() bool {
				old.mu.Lock()
				defer old.mu.Unlock()
				return bytes.Contains(old.log, []byte("REPLACED"))
			})
		}

		in.home, in.env = filepath.Join(in.dir, fmt.Sprint("restored-", round)), []string{"AWS_ACCESS_KEY_ID=test-access-key", "AWS_SECRET_ACCESS_KEY=test-secret-key"}
		in.run("restore", "--secrets", "key.json", "--home", in.home)
		var report struct{ Resumed, Gap bool }
		in.must(json.Unmarshal(in.run("recover", "--resume", "-o", "json"), &report))
		if !report.Resumed || report.Gap {
			t.Errorf("round %d: going live makes the backup strict for good, but recover reports %+v", round+1, report)
		}
		if round%2 == 0 {
			returns() // even before its successor runs
		}
		in.env = nil
		server = in.serve("--nats", "off")
		if round%2 == 1 {
			returns()
		}
		m := merchant(server)
		poll.For(t, func() error {
			wallet, err := m.Wallet(t.Context())
			if want := fmt.Sprint(6*(round+1), ".00"); err == nil && wallet.Balances[0].Paid.Amount != want {
				err = fmt.Errorf("want %s paid: %+v", want, wallet)
			}
			return err
		})
		if n := payments(); n != round+1 {
			t.Fatalf("round %d: the bank has %d payments", round+1, n)
		}
	}
	server.stop()
	in.run("fsck")
}

// setUpForDrill takes a shop with some orders live through forms, and downloads key.json.
func setUpForDrill(in *installation, orders int) *service {
	t := in.t
	const token = "a-token-of-the-example-bank"
	in.write("bank.token", []byte(token))
	bank := (&claimShop{installation: in}).startBank()
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"id":"1"}`) }))
	t.Cleanup(gateway.Close)
	s3, err := url.Parse(s3test.New(t).Address(""))
	in.must(err)
	in.env = []string{"AMENDS_WEBHOOKS_NETWORKS=127.0.0.1"}
	s := in.serve("--nats", "off")

	boss := newTab(t, s.url+s.setUpPath()).do("", "name", "boss", "password", password)
	boss.do("start", "name", "青禾家居", "phone", "13800138000", "payee_source", "typed", "read", "yes")
	boss.open("/console/team").do("exempt", "upto", "10")
	for n := range orders {
		boss.open("/console/edit/order").do("save", "order_no", fmt.Sprint("T", n), "total", "300", "customer_account", fmt.Sprint("buyer", n))
	}
	connect := func(kind string, fields ...string) {
		boss.open("/console/platform/connections/"+kind).do("save", append(fields, "password", password)...)
	}
	downloadKey := func() {
		in.write("key.json", []byte(boss.open("/console/platform/connections/s3").do("recovery_key", "key_password", password).text("body")))
	}
	connect("http", "set.address", "http://"+bank, "set.token", token)
	connect("webhook", "set.address", gateway.URL, "set.secret", "whsec_"+base64.StdEncoding.EncodeToString([]byte(token)), "phone", "+8613800138000")
	downloadKey()
	connect("s3", "set.bucket", s3.Host, "set.prefix", "shops/1", "set.endpoint", s3.Query().Get("endpoint"), "set.key_id", "test-access-key", "set.key_secret", "test-secret-key")
	downloadKey()
	boss.open("/console/platform/live").do("go_live", "password", password)
	boss.open("/console/wallet?book=credit").do("credit", "amount", "100", "reference", "first")
	return s
}
