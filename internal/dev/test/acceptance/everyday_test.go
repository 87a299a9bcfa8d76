//go:build long

package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/checkdigit"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

const (
	customersInARow = 30
	tapsPerPayout   = 4
)

// An agent on a phone pays one customer after another through the example bank. The Taobao export
// has no bank accounts, so each is typed.
func TestThirtyPayoutsInARow(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	chromium := startChromium(t)
	s, invitation := openBankShop(t, newPerson(t, chromium, desk))
	amy := &thumb{person: newPerson(t, chromium, phone)}
	amy.open(invitation)
	amy.join("amy")
	amy.open(s.service.url + "/console/pay")

	want := map[string]string{}
	for n := range customersInARow {
		amy.taps = 0
		amy.write("order", fmt.Sprint(7000+n))
		amy.follow("#find-order button")
		amy.contains("#item", fmt.Sprint("马克杯 ", n))
		amy.write("amount", "6\t\t\t") // past the reasons
		amy.write("payee", cardNumber(n)+"\t")
		amy.write("payee_name", "李四")
		amy.tap(`.chips input[value=shipping]`)
		amy.follow(`button[value=ask]`)
		if n == 0 {
			var inbox []struct{ Code string }
			if s.decode(&inbox, "inbox"); len(inbox) != 1 {
				t.Fatalf("the inbox has %d codes, want 1", len(inbox))
			}
			amy.write("code", inbox[0].Code)
			amy.follow(`button[value=confirm]`)
		} else {
			amy.follow(`button.main[name=confirmation]`)
		}
		if amy.taps > tapsPerPayout {
			t.Errorf("payout %d took %d taps", n+1, amy.taps)
		}
		want[cardNumber(n)] = "paid 6.00"
	}
	amy.await("#message")

	got := map[string]string{}
	poll.Until(t, "the bank has all payments", func() bool { return bytes.Count(s.read("bank.jsonl"), []byte("\n")) >= customersInARow })
	for line := range bytes.Lines(s.read("bank.jsonl")) {
		var p struct {
			State, Amount string
			Payee         struct{ Account string }
		}
		s.must(json.Unmarshal(line, &p))
		got[p.Payee.Account] += p.State + " " + p.Amount
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the bank's book (-want +got):\n%s", diff)
	}
	events := map[string]int{}
	for e, err := range s.platform.Events(t.Context(), client.EventFilter{}) {
		s.must(err)
		events[e.Type]++
	}
	if codes, approvals := events[domain.TypeName(domain.SMSChallengeIssued{})], events[domain.TypeName(domain.ApprovalRequested{})]; codes != 1 || approvals != 0 {
		t.Errorf("%d codes and %d approvals, want 1 and 0", codes, approvals)
	}
}

// openBankShop sets a shop up in the console, with its defaults, to pay through the example bank.
// It returns an agent's invitation.
func openBankShop(t *testing.T, boss *person) (s *claimShop, invitation string) {
	s = &claimShop{installation: install(t)}
	export := "订单编号,买家会员名,买家实际支付金额,订单状态,订单创建时间,宝贝标题,退款金额\n"
	for n := range customersInARow {
		export += fmt.Sprintf("231201123456789%d,tb_%04d,128.00,交易成功,%s,马克杯 %[2]d,0\n", 7000+n, n, time.Now().AddDate(0, 0, -3).Format(time.DateTime))
	}
	s.run("orders", "import", s.write("ExportOrderList.csv", []byte(export)), "--merchant", "shop") // creates the ledger, which a rail needs
	s.addRail("http", false, s.file("token", "bank.token", "a-token-of-the-example-bank"), "address=http://"+s.startBank())
	s.service = s.serve("--nats", "off")
	console := s.service.url + "/console"
	boss.open(s.service.url + s.service.setUpPath())
	boss.join("boss")
	boss.do("start", "name", "青禾家居旗舰店", "phone", "+8613800138000", "payee_source", "typed", "read", "yes")
	s.run("wallet", "credit", "500.00", "--reference", "top-up")

	boss.open(console + "/team")
	boss.do("add", "id", "amy", "phone", "+8613900139000")
	boss.do("invite")

	api, err := client.New(s.service.url, client.Options{Tokens: client.Token((&shop{installation: s.installation}).token("platform", "shop"))})
	s.must(err)
	s.platform = api.Merchant("shop")
	return s, boss.see("#link")
}

// cardNumber is an invented number with a right check digit.
func cardNumber(n int) string {
	for last := 0; ; last++ {
		if number := fmt.Sprintf("622202000000%03d%d", n, last); checkdigit.Luhn(number) {
			return number
		}
	}
}

// thumb is a person whose taps on the page are counted. They type only where the focus already is,
// and move on with the keyboard's Next key, so that reaching a field hides no tap.
type thumb struct {
	*person
	taps int
}

func (p *thumb) write(field, keys string) {
	p.t.Helper()
	poll.Until(p.t, "the focus is in "+field, func() bool { return p.call(`() => document.activeElement.name ?? ""`) == field })
	p.must(chromedp.Do(p.ctx, chromedp.KeyEvent(keys)))
}

func (p *thumb) tap(selector string) {
	p.t.Helper()
	p.taps++
	p.must(chromedp.Do(p.ctx, chromedp.Click(chromedp.CSS(selector))))
}

func (p *thumb) follow(selector string) {
	p.t.Helper()
	p.taps++
	p.press(selector)
}
