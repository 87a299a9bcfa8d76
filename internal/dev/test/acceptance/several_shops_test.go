//go:build long

package acceptance

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// An agent mistypes 800 on an order of 128, and the owner learns from the report which rule refused it.
func TestOwnerLearnsWhyRequestsAreRefused(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	chromium := startChromium(t)
	boss, amy := newPerson(t, chromium, desk), newPerson(t, chromium, phone)
	s, invitation := openBankShop(t, boss)
	console := s.service.url + "/console"
	amy.open(invitation)
	amy.join("amy")
	amy.open(console + "/pay?order=2312011234567897000")
	typing := &thumb{person: amy}
	typing.write("amount", "800\t\t\t") // past the reasons
	typing.write("payee", cardNumber(0)+"\t")
	typing.write("payee_name", "李四")
	typing.tap(`.chips input[value=shipping]`)
	poll.Until(t, "the form has checked the request", func() bool { return amy.text("#judged .folded") != "" })
	amy.contains("#judged .why", "128.00")
	amy.picture("refusal-checked")
	response, err := chromedp.RunResponse(amy.ctx, chromedp.Action[chromedp.Void](func(ctx context.Context, target *chromedp.Target) (done chromedp.Void, err error) {
		_, err = script(pressScript, `button[value=ask]`, []string{})(ctx, target)
		return done, err
	}))
	if err != nil || response.Status != http.StatusUnprocessableEntity {
		t.Fatalf("the request: %+v, %v", response, err)
	}
	amy.contains("#e-amount", "128.00")
	amy.picture("refusal-sent")

	boss.open(console + "/report?by=rule")
	boss.picture("refusal-report")
	boss.press(`a[href*="rule=ORDER_AMOUNT_EXCEEDED"]`)
	boss.press(`main a[href^="/console/records/P"]`)
	boss.contains(".failed", "128.00")
	boss.see(".folded")
	boss.picture("refusal-record")
}

// The owner adds a second shop. Their payouts, their accountant and their agent go on as before.
func TestOwnerRunsASecondShop(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	chromium := startChromium(t)
	boss, amy, fay := newPerson(t, chromium, desk), newPerson(t, chromium, phone), newPerson(t, chromium, desk)
	s, invitation := openBankShop(t, boss)
	console := s.service.url + "/console"
	amy.open(invitation)
	amy.join("amy")
	boss.open(console + "/platform/people")
	boss.do("invite", "role", "finance", "of", "shop", "account", "fay")
	fay.open(boss.see("#link"))
	fay.join("fay")

	boss.open(console + "/platform")
	boss.unfold(`details:has(button[value=register])`)
	boss.do("register", "id", "cups", "name", "青禾杯具", "phone", "+8613800138000", "policy", "standard", "own", "yes")
	boss.picture("second-shop")
	boss.confirm()
	boss.do("open", "read", "yes")
	s.run("orders", "import", s.write("cups.csv", []byte("order_no,total,customer_account,item,state\nC-990001,88.00,tb_cups,玻璃杯,completed\n")), "--merchant", "cups")
	s.run("wallet", "credit", "500.00", "--reference", "cups-top-up", "--merchant", "cups")
	boss.open(console + "/team?merchant=cups")
	boss.do("add", "id", "amy", "phone", "+8613900139000")
	boss.do("invite")
	amy.open(boss.see("#link"))
	amy.join("amy")

	payAboveThreshold := func(n int) {
		boss.open(fmt.Sprintf("%s/pay?merchant=shop&order=231201123456789%d", console, 7000+n))
		boss.do("ask", "amount", "100", "payee", cardNumber(n), "payee_name", "李四", "reason", "shipping")
	}
	payAboveThreshold(0)
	var inbox []struct{ Code string }
	s.decode(&inbox, "inbox", "--merchant", "shop")
	boss.do("confirm", "code", inbox[0].Code)
	boss.await("#message")

	fay.open(console + "/upload/statement?merchant=cups")
	fay.see(`main button[value=preview]`)
	fay.picture("second-shop-statement")

	amy.open(console + "/roles")
	amy.press(`form:has(input[value="agent/shop/amy"]) button`)
	amy.open(console + "/pay?find=1&order=990001")
	amy.contains("#elsewhere", "青禾杯具")
	amy.picture("second-shop-order")
	amy.press("#elsewhere button")
	amy.contains("#item", "玻璃杯")

	boss.open(console + "/platform")
	boss.unfold(`details:has(button[value=register])`)
	boss.do("register", "id", "friend", "name", "朋友的店", "phone", "+8613700137000", "policy", "standard")
	boss.contains("#warning", "boss")
	boss.picture("other-owner")
	boss.confirm()
	payAboveThreshold(1) // the first code covers it
	boss.see("main .judged.wait")
	if buttons := boss.call(`() => [...document.querySelectorAll("main button")].map(b => b.value).join()`); strings.Contains(buttons, "approve") {
		t.Errorf("with another owner, the page offers %s", buttons)
	}
	boss.picture("other-owner-payout")
}
