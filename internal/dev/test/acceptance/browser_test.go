//go:build long

package acceptance

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// A shop goes from an empty data directory to a closed day, and amends serve is its only command.
func TestShopRunsFromTheBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := installAtNoon(t).serve("--nats", "off")
	runShop(t, s.url, s.setUpPath())
}

// The same on three nodes with JetStream and PostgreSQL, where each request goes to the next node.
func TestShopRunsFromTheBrowserOnThreeNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	_, node, site := serveCluster(t)
	runShop(t, site, node.setUpPath())
}

// serveCluster starts the nodes, and returns the first one and the proxy's URL.
func serveCluster(t *testing.T, env ...string) (*installation, *service, string) {
	shared := []string{"--store", natstest.New(t).URL, "--views", projtest.PostgresURL(t), "--nats", "off"}
	first := installAtNoon(t)
	first.env = env
	nodes := []*service{first.serve(shared...)}
	nodes[0].setUpPath() // only the first node may issue the link
	for len(nodes) < roundrobin.Nodes {
		next := installAtNoon(t)
		next.env = env
		nodes = append(nodes, next.serve(append(shared, "--secrets", filepath.Join(first.home, "secrets.json"))...))
	}
	var backends []http.Handler
	for _, n := range nodes {
		address, err := url.Parse(n.url)
		first.must(err)
		backend := httputil.NewSingleHostReverseProxy(address)
		backend.ErrorLog = log.New(io.Discard, "", 0) // browsers leave their live feeds in mid-response
		backends = append(backends, backend)
	}
	proxy := roundrobin.Serve(t, backends...)
	t.Cleanup(proxy.Close)
	return first, nodes[0], proxy.URL
}

var setUpLink = regexp.MustCompile(`set up +https?://[^/]+(/\S+)\n`)

// setUpPath is the link that the service prints on an empty ledger, without its host.
func (s *service) setUpPath() (path string) {
	poll.Until(s.t, "amends serve prints the set-up link", func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		if m := setUpLink.FindSubmatch(s.log); m != nil {
			path = string(m[1])
		}
		return path != ""
	})
	return path
}

const (
	buyer, buyersOrder = "tb_0007", "2312011234567890700"
	password           = "correct horse battery"
)

// taobaoExport has invented orders in the layout of Taobao's export of order items.
func taobaoExport() string {
	var b strings.Builder
	b.WriteString("子订单编号,主订单编号,买家会员名,商品标题,商品价格,购买数量,买家应付货款,买家实付金额,订单状态,订单创建时间,订单付款时间,发货时间,确认收货时间,退款状态,退款金额\n")
	at := clocktest.Now().AddDate(0, 0, -3).Format(time.DateTime) // well within the policy's window, in any time zone
	for _, item := range [][5]string{
		{"2312011234567890601", "2312011234567890600", "tb_0006", "马克杯", "39.00"},
		{"2312011234567890701", buyersOrder, buyer, "保温壶", "128.00"},
		{"2312011234567890702", buyersOrder, buyer, "杯垫", "12.00"},
	} {
		fmt.Fprintf(&b, "%s,%s,%s,%s,%[5]s,1,%[5]s,%[5]s,交易成功,%[6]s,%[6]s,%[6]s,%[6]s,没有申请退款,\n", item[0], item[1], item[2], item[3], item[4], at)
	}
	return b.String()
}

// installAtNoon is for journeys that depend on the date.
func installAtNoon(t *testing.T) *installation {
	in := install(t)
	in.atNoon = true
	return in
}

func runShop(t *testing.T, site, setUpPath string) {
	chromium := startChromium(t)
	boss := newPerson(t, chromium, desk)
	boss.open(site + setUpPath)
	boss.join("boss")
	setUpShop(boss, site)

	boss.press("#step-staff a")
	boss.do("add", "id", "amy", "phone", "+8613900139000")
	boss.do("invite")
	amy := newPerson(t, chromium, phone)
	amy.open(boss.see("#link"))
	amy.join("amy")
	amy.open(site + "/console/account")
	amy.press(`.page form[action="/console/logout"] button`)
	amy.open(site + "/console/login")
	amy.press("#log-in", "name", "amy", "password", password)
	payout := payBuyer(amy, boss, site)

	boss.open(site + "/console/platform/people")
	boss.do("invite", "role", "finance", "account", "fay")
	fay := newPerson(t, chromium, desk)
	fay.open(boss.see("#link"))
	fay.join("fay")
	closeDay(fay, site, payout)

	boss.open(site + "/console/setup")
	boss.await("#step-payout.complete")
	boss.picture("setup-done")
	if left := boss.call(`() => [...document.querySelectorAll(".steps > li:not(.complete)")].map((step) => step.id).join()`); left != "" {
		t.Errorf("the set-up has %q left", left)
	}
}

// join accepts an invitation.
func (p *person) join(name string) {
	p.t.Helper()
	p.press(`form[action="/console/join"] button`, "name", name, "password", password)
}

// setUpShop opens the shop without samples, and follows the set-up's links up to the staff.
func setUpShop(boss *person, site string) {
	boss.call(`() => (document.querySelector("[name=samples]").click(), "")`)
	boss.do("start", "name", "青禾家居旗舰店", "phone", "+8613800138000", "zone", "Asia/Shanghai", "payee_source", "typed", "read", "yes")
	boss.press("#step-funds a")
	boss.call(`() => (document.querySelector("button[value=credit]").closest("details")?.setAttribute("open", ""), "")`)
	boss.do("credit", "amount", "500", "reference", "test-1")
	boss.confirm()
	boss.open(site + "/console/setup")
	boss.press("#step-orders a")
	boss.upload("ExportOrderList.csv", taobaoExport())
	boss.open(site + "/console/setup")
}

// payBuyer finds the order by its customer, and pays CNY 12.30 with the simulated code.
func payBuyer(amy, boss *person, site string) (payout string) {
	amy.open(site + "/console/orders")
	amy.press(`.page form[role=search] button`, "q", buyer)
	if found := amy.call(`() => [...document.querySelectorAll("#rows tbody th a")].map((cell) => cell.textContent.trim()).join()`); found != buyersOrder {
		amy.t.Fatalf("the search finds %q, want %s", found, buyersOrder)
	}
	amy.press("#rows tbody a")
	amy.press("#pay")
	amy.do("ask", "amount", "12.30", "reason", "shipping", "payee", sampleAccount)
	if amy.text("#sandbox-code") == "" { // an account that the order lacks may need approval
		boss.open(site + "/console/records/" + amy.see("h1 small"))
		boss.do("approve")
		boss.confirm()
	}
	amy.await("#sandbox-code")
	amy.picture("sandbox-code")
	amy.do("confirm", "code", amy.see("#sandbox-code"))
	amy.await("#payment .sum .badge.good")
	return amy.see("h1 small")
}

// closeDay reconciles the sandbox rail's statement, which is made from the rail's own book.
func closeDay(fay *person, site, payout string) {
	fay.open(site + "/console/finance?merchant=shop")
	fay.press("#upload")
	statement := fay.download("#sandbox-statement")
	if strings.Count(statement, "12.30") != 1 || !strings.Contains(statement, payout) {
		fay.t.Fatalf("the rail's book should have one payment of 12.30 for %s:\n%s", payout, statement)
	}
	fay.upload("statement.csv", statement)
	if agreeing := fay.see("#uploaded dd"); agreeing != "1" {
		fay.t.Errorf("%s lines agree with the ledger, want 1", agreeing)
	}
	fay.press(`.page a.main[href="/console/finance"]`)
	fay.see("#close")
	fay.call(`() => (document.querySelector("#f-day option:last-child").selected = true, "")`) // today
	fay.press("#close button")
	fay.confirm()
	if day := fay.see("#closed-days tbody tr"); !strings.Contains(day, "¥487.70") {
		fay.t.Errorf("the day closes with %q, want ¥487.70 available", day)
	}
	if open := fay.text("#breaks tbody tr"); open != "" {
		fay.t.Errorf("a break is open: %s", open)
	}
}
