//go:build long

package cli

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/network/port"
	"github.com/amends-ledger/amends/internal/problem"
)

// outage is how long NATS is away, in seconds: long enough for connections to be given up.
const outage, outageTorture = 5, 300

// While its NATS server is away the service takes payouts and pays them, and tells how far the
// feed is behind. When the server is back, the stream gets every event, in the log's order.
func TestNATSAwayForLong(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	dir, address, nats := t.TempDir(), port.Of(t).Address(), natstest.New(t)
	home, rules := filepath.Join(dir, "home"), filepath.Join(dir, "policy.yaml")
	if err := os.WriteFile(rules, []byte(onlyLimits("name: standard\ncurrency: CNY\nagreement_version: \"1\"\nsms_exempt_max: \"20.00\"\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	var owner string
	for _, line := range [][]string{
		{"policy", "publish", rules},
		{"merchant", "register", "m1", "--mode", "POP-SOP", "--self-after-sales", "--wallet-open", "--phone", "13800138000"},
		{"service", "open", "--agreement", "1"},
		{"wallet", "credit", "9000000", "--reference", "bank-1"},
		{"sms-exempt", "set", "20"},
		{"token", "issue", "--role", "owner", "--merchant", "m1", "--subject", "owner"},
	} {
		code, out, errs := amends(t, 0, append(line, "--home", home)...)
		if code != problem.ExitOK {
			t.Fatalf("amends %v exits with %d: %s%s", line, code, out, errs)
		}
		owner = strings.TrimSpace(string(out))
	}
	begin(t, exec.Command("amends", "serve", "--home", home, "--listen", address, "--nats", nats.URL))
	c, err := client.New("http://"+address, client.Options{Tokens: client.Token(owner), Patience: patience, TryTimeout: 5 * time.Second})
	if err != nil {
		t.Fatal(err)
	}
	shop, asked := c.Merchant("m1"), 0
	ask := func() {
		t.Helper()
		name := fmt.Sprint(asked)
		if _, err := shop.RequestPayout(t.Context(), types.PayoutRequest{
			Money: types.Money{Amount: "1.00", Currency: "CNY"}, Reason: "shipping", OrderNo: "o" + name, Customer: "c" + name,
		}, client.WithKey(name)); err != nil {
			t.Fatal(err)
		}
		asked++
	}
	allPaid := func() {
		t.Helper()
		want := fmt.Sprintf("%d.00", asked)
		poll.For(t, func() error {
			if wallet, err := shop.Wallet(t.Context()); err != nil || wallet.Balances[0].Paid.Amount != want {
				return fmt.Errorf("%s was asked for, the wallet has %+v, %v", want, wallet, err)
			}
			return nil
		})
	}
	ask()
	allPaid()

	nats.Kill()
	before := asked
	for end := time.Now().Add(time.Duration(torture.Of(outage, outageTorture)) * time.Second); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		ask()
	}
	allPaid()
	if lag := feedLag(t, address); lag < 4*(asked-before) {
		t.Errorf("%d payouts were paid without NATS, and the feed says that it is %d events behind", asked-before, lag)
	}

	nats.Start()
	poll.Until(t, "the feed catches up", func() bool { return feedLag(t, address) == 0 })
	sameStream(t, nats, c)
	t.Logf("%d payouts without NATS", asked-before)
}

// feedLag is how many events the feed is behind, as the service tells whoever watches it.
func feedLag(t *testing.T, address string) int {
	t.Helper()
	answer, err := http.Get("http://" + address + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile(`(?m)^amends_dispatcher_lag_events\{dispatcher="feed"\} (\S+)$`).FindSubmatch(text)
	if found == nil {
		t.Fatalf("the service does not tell how far the feed is: %s", text)
	}
	lag, err := strconv.ParseFloat(string(found[1]), 64)
	if err != nil {
		t.Fatal(err)
	}
	return int(lag)
}
