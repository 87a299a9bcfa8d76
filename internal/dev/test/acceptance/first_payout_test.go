//go:build long

package acceptance

import (
	"strconv"
	"testing"
)

const sampleAccount = "alipay:lin@example.com, 林小雨"

// countClicks makes the page count the clicks on it, in storage that outlasts it.
const countClicks = `() => (addEventListener("click", () => sessionStorage.clicks = +(sessionStorage.clicks ?? 0) + 1), "")`

// submit clicks radio buttons and boxes, types into fields, and presses a button.
func (p *person) submit(button string, ticks []string, typed ...string) {
	p.t.Helper()
	p.call(countClicks)
	for _, selector := range ticks {
		p.call(`(selector) => { const tick = document.querySelector(selector); if (!tick.checked) tick.click(); return ""; }`, selector)
	}
	p.press(button, typed...)
}

// claimTo claims with an Alipay account.
func (p *person) claimTo(account, holder string) {
	p.t.Helper()
	p.call(`() => (document.querySelectorAll("details").forEach((d) => d.open = true), "")`)
	p.do("review", "account", account, "name", holder)
	p.do("claim")
}

// From the set-up link to a paid payout takes at most 8 clicks, and the sandbox asks for the
// customer's account in the way that the shop chose.
func TestFirstPayout(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	chromium := startChromium(t)
	for _, source := range []string{"order", "typed", "claim"} {
		t.Run(source, func(t *testing.T) {
			s, boss := install(t).serve("--nats", "off"), newPerson(t, chromium, desk)
			boss.open(s.url + s.setUpPath())
			boss.submit(`form[action="/console/join"] button`, nil, "name", "王芳", "password", password)
			boss.picture("setup")
			boss.submit("button[value=start]", []string{"[name=payee_source][value=" + source + "]", "[name=read]"}, "name", "青禾家居", "phone", "13800138000")
			typed := []string{"amount", "6"}
			if required := boss.call(`() => String(!!document.querySelector("[name=payee]:not(details *)"))`); required != strconv.FormatBool(source == "typed") {
				t.Errorf("the page asks for an account: %s", required)
			}
			if source == "typed" {
				typed = append(typed, "payee", sampleAccount)
			}
			boss.submit("button[value=ask]", []string{"[name=reason][value=shipping]"}, typed...)
			boss.await("#sandbox-code")
			payout := boss.see("h1 small")
			boss.submit("button[value=confirm]", nil, "code", boss.see("#sandbox-code"))
			clicks := boss.call(`() => sessionStorage.clicks`)
			if n, _ := strconv.Atoi(clicks); n < 4 || n > 8 {
				t.Errorf("the first payout took %s clicks", clicks)
			}
			t.Log("clicks:", clicks)
			if source == "claim" {
				boss.open(s.url + "/console/records/" + payout)
				boss.do("show")
				customer := newPerson(t, chromium, phone)
				customer.open(boss.see("main code"))
				customer.claimTo("bea@example.com", "林小雨")
				boss.open(s.url + "/console/records/" + payout)
			}
			boss.await("#payment .sum .badge.good")
			boss.contains(".side", "青禾家居", "王芳")
		})
	}
}
