//go:build long

package console

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
)

// LogInAs submits the open login page.
func (b *Tab) LogInAs(name string) {
	b.T.Helper()
	b.Fill("name", name)
	b.Fill("password", TestPassword)
	b.Press(`#log-in`)
}

func TestBackAfterLoggingIn(t *testing.T) {
	s := NewClearingSite(t)
	b := NewChrome(t, s.Site).Tab(Look{Width: Phone, Lang: "en", Dark: false, Script: true})
	b.Open(strings.TrimPrefix(s.ShownText(s.Wang.Post(Root+"/team/amy", "do", "invite"), "link"), s.URL))
	for _, password := range []string{"123456789012", TestPassword} {
		b.Fill("password", password)
		b.Press(`button.main`)
	}
	b.Move(BackButton)
	b.Sees(English("join.invalid"))

	b.Open(Root + "/pay?order=o1&amount=8&reason=shipping")
	Emulate(b, network.ClearBrowserCookies, cdp.Empty{})
	b.Press(`[value=ask]`)
	b.Sees(English("login.unpaid"))
	b.LogInAs("amy")
	b.Fill("amount", "8")
	b.Choose(`[name=reason][value=shipping]`)
	b.Press(`[value=ask]`)
	b.Confirm(b.PayoutNo())
	b.Has(`#payment .done`)
	for range 3 { // the code, the form, the login
		b.Move(BackButton)
		if strings.Contains(Ask[string](b, `document.body.innerText`), English("login.unpaid")) {
			t.Error("Back says that nothing was paid")
		}
	}
	b.Sees(English("pay.given") + " ¥8.00")
}
