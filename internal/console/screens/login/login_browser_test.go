//go:build long

package login

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestBackAfterLoggingIn(t *testing.T) {
	s := consoletest.NewClearingSite(t)
	b := consoletest.NewChrome(t, s.Site).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: true})
	b.Open(strings.TrimPrefix(s.ShownText(s.Wang.Post(shell.Root+"/team/amy", "do", "invite"), "link"), s.URL))
	for _, password := range []string{"123456789012", consoletest.TestPassword} {
		b.Fill("password", password)
		b.Press(`button.main`)
	}
	b.Move(consoletest.BackButton)
	b.Sees(consoletest.English("join.invalid"))

	b.Open(shell.Root + "/pay?order=o1&amount=8&reason=shipping")
	consoletest.Emulate(b, network.ClearBrowserCookies, cdp.Empty{})
	b.Press(`[value=ask]`)
	b.Sees(consoletest.English("login.unpaid"))
	b.LogInAs("amy")
	b.Fill("amount", "8")
	b.Choose(`[name=reason][value=shipping]`)
	b.Press(`[value=ask]`)
	b.Confirm(b.PayoutNo())
	b.Has(`#payment .done`)
	for range 3 { // the code, the form, the login
		b.Move(consoletest.BackButton)
		if strings.Contains(consoletest.Ask[string](b, `document.body.innerText`), consoletest.English("login.unpaid")) {
			t.Error("Back says that nothing was paid")
		}
	}
	b.Sees(consoletest.English("pay.given") + " ¥8.00")
}
