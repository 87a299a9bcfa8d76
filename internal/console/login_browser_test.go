//go:build long

package console

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
)

// logInAs submits the open login page.
func (b *tab) logInAs(name string) {
	b.t.Helper()
	b.fill("name", name)
	b.fill("password", testPassword)
	b.press(`#log-in`)
}

func TestBackAfterLoggingIn(t *testing.T) {
	s := newClearingSite(t)
	b := newChrome(t, s.site).tab(look{phone, "en", false, true})
	b.open(strings.TrimPrefix(s.shownText(s.wang.post(Root+"/team/amy", "do", "invite"), "link"), s.URL))
	for _, password := range []string{"123456789012", testPassword} {
		b.fill("password", password)
		b.press(`button.main`)
	}
	b.move(backButton)
	b.sees(english("join.invalid"))

	b.open(Root + "/pay?order=o1&amount=8&reason=shipping")
	emulate(b, network.ClearBrowserCookies, cdp.Empty{})
	b.press(`[value=ask]`)
	b.sees(english("login.unpaid"))
	b.logInAs("amy")
	b.fill("amount", "8")
	b.choose(`[name=reason][value=shipping]`)
	b.press(`[value=ask]`)
	b.confirm(b.payoutNo())
	b.has(`#payment .done`)
	for range 3 { // the code, the form, the login
		b.move(backButton)
		if strings.Contains(ask[string](b, `document.body.innerText`), english("login.unpaid")) {
			t.Error("Back says that nothing was paid")
		}
	}
	b.sees(english("pay.given") + " ¥8.00")
}
