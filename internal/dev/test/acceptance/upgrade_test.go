//go:build long

package acceptance

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/network/port"
)

// Two nodes of the last release are upgraded under load, in both orders.
func TestRollingUpgrade(t *testing.T) {
	releases := filepath.SplitList(os.Getenv("AMENDS_TEST_RELEASES"))
	if len(releases) == 0 {
		t.Skip("AMENDS_TEST_RELEASES names no binary of an earlier release")
	}
	// The same in every run, since they decide which node maintains the views.
	addresses := [2]string{port.Of(t).Address(), port.Of(t).Address()}
	for _, release := range releases {
		for first := range addresses {
			t.Run(fmt.Sprint(filepath.Base(release), "/", first), func(t *testing.T) { rollingUpgrade(t, release, addresses, first) })
		}
	}
}

func rollingUpgrade(t *testing.T, release string, addresses [2]string, first int) {
	nodes := [2]*installation{install(t), install(t)}
	a := nodes[0]
	a.release, nodes[1].release = release, release
	policy := regexp.MustCompile(`(?m)^(sms_exempt_daily_|customer_|duplicate_|payee_customers_).*$`).ReplaceAll(a.run("policy", "show", "--template"), nil)
	l := &upgradeLoad{t: t, guarded: bytes.Contains(policy, []byte("\npayee_not_on_order: require_approval"))}
	a.run("policy", "publish", a.write("policy.yaml", policy))
	orders := "order_no,customer,total,currency,placed_at,payee\n"
	for n := range upgradeOrders {
		orders += fmt.Sprintf("o%d,buyer-%[1]d,300.00,CNY,%s,\"bank:62220200000%08[1]d, Lin Yu\"\n", n, time.Now().UTC().Format(time.RFC3339))
	}
	store := natstest.New(t).URL
	for _, line := range []string{
		"merchant register m1 --name Shop --mode POP-SOP --phone 13800138000 --self-after-sales --wallet-open", "service open --agreement 1",
		"wallet credit 9000.00 --reference top-up", "sms-exempt set 20.00", "agent add amy --phone 13900139000", "agent grant amy",
		"quota set amy --per-payout 50 --daily 9000", "orders import --merchant m1 " + a.write("orders.csv", []byte(orders)),
	} {
		a.run(strings.Fields(line)...)
	}
	l.token = strings.Fields(string(a.run("token", "issue", "--role", "agent", "--merchant", "m1", "--subject", "amy")))[0]
	a.run("store", "copy", "--to", store)

	views := projtest.PostgresURL(t)
	var services [2]*service
	start := func(i int) {
		file := nodes[i].write("node.yaml", []byte("serve: {peer: 'http://"+addresses[i]+"'}\n"))
		services[i] = nodes[i].serve("--config", file, "--listen", addresses[i], "--store", store, "--views", views, "--nats", "off")
	}
	start(0)
	a.must(os.MkdirAll(filepath.Join(nodes[1].home, "checkpoints"), 0o700))
	for _, name := range []string{"secrets.json", "checkpoints/latest", "checkpoints/public-key"} {
		nodes[1].write("home/"+name, a.read("home/"+name))
	}
	start(1)
	upgrade := func(i int) {
		l.during(addresses[1-i:2-i], func() {
			services[i].stop()
			nodes[i].release = ""
			start(i)
		})
		l.during(addresses[:], func() {})
	}
	upgraded := nodes[first]
	upgraded.write("new.yaml", append(regexp.MustCompile(`(?m)^payee_not_on_order.*$`).ReplaceAll(policy, nil),
		"\npayee_not_on_order: require_approval\nplatform_approval_above: \"200.00\"\n"...))
	publish := func() ([]byte, error) {
		return upgraded.command(a.waiting(), "policy", "publish", "new.yaml").CombinedOutput()
	}

	upgrade(first)
	if out, err := publish(); err == nil || !bytes.Contains(out, []byte("UPGRADE_PENDING")) {
		t.Errorf("a rule that the other node would ignore: %v\n%s", err, out)
	}
	upgrade(1 - first)
	poll.For(t, func() error { // the old node counts for four more seconds
		out, err := publish()
		if err != nil {
			return fmt.Errorf("after the upgrade: %w\n%s", err, out)
		}
		return nil
	})
	l.guarded = true
	l.during(addresses[:], func() {})
	services[0].stop()
	a.release = release
	if out, err := a.command(a.waiting(), "wallet", "credit", "1.00", "--reference", "late").CombinedOutput(); err == nil || !bytes.Contains(out, []byte("RELEASE_TOO_OLD")) {
		t.Errorf("the older release writes: %v\n%s", err, out)
	}
}

const (
	upgradeOrders = 4_000 // more than a run requests
	upgradeRounds = 20    // in each phase, at least
	// upgradePause keeps a fast machine from using up the orders while a node restarts.
	upgradePause = 20 * time.Millisecond
)

// upgradeLoad is an agent who pays customers, tries to pay a friend, and reads.
type upgradeLoad struct {
	t       *testing.T
	token   string
	guarded bool // the policy does not let the agent pay the friend
	orders  int
}

// during sends requests to the nodes while change runs, and afterwards until enough were accepted.
func (l *upgradeLoad) during(addresses []string, change func()) {
	changed := make(chan struct{})
	var load sync.WaitGroup
	defer load.Wait()
	defer close(changed)
	load.Go(func() {
		for accepted := 0; accepted < upgradeRounds && !l.t.Failed(); {
			paid := l.round(addresses[l.orders/2%len(addresses)])
			select {
			case <-changed:
				if paid {
					accepted++
				}
			case <-time.After(upgradePause):
			}
			if l.orders >= upgradeOrders {
				l.t.Error("the orders ran out before enough payouts were accepted")
			}
		}
	})
	change()
}

func (l *upgradeLoad) round(address string) (paid bool) {
	const request = `{"order_no":"o%d","money":{"amount":"1.00","currency":"CNY"},"reason":"shipping"%s}`
	status, _ := l.send(address, http.MethodPost, "payouts", fmt.Sprintf(request, l.orders, ""))
	l.orders++
	if got, body := l.send(address, http.MethodPost, "payouts", fmt.Sprintf(request, l.orders, `,"payee":"bank:6222020000099999999, A Friend"`)); l.guarded &&
		got < http.StatusMultipleChoices && !strings.Contains(body, `"AWAITING_APPROVAL"`) {
		l.t.Errorf("%s pays the friend: %s", address, body)
	}
	l.orders++
	l.send(address, http.MethodGet, "payouts?limit=5", "")
	l.send(address, http.MethodGet, "orders/o0", "")
	return status == http.StatusCreated
}

func (l *upgradeLoad) send(address, method, path, body string) (int, string) {
	r, err := http.NewRequestWithContext(l.t.Context(), method, "http://"+address+"/v1/merchants/m1/"+path, strings.NewReader(body))
	if err != nil {
		panic(err)
	}
	r.Header = http.Header{"Authorization": {"Bearer " + l.token}, "Content-Type": {"application/json"}, "Idempotency-Key": {fmt.Sprint("request-", l.orders)}}
	r.Close = true // a node may have restarted
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		l.t.Errorf("%s %s: %v", method, r.URL, err)
		return http.StatusBadGateway, ""
	}
	defer response.Body.Close()
	answer, _ := io.ReadAll(response.Body)
	if response.StatusCode == http.StatusInternalServerError {
		l.t.Errorf("%s %s: %s", method, r.URL, answer)
	}
	return response.StatusCode, string(answer)
}
