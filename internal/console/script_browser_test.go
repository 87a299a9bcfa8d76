//go:build long

package console

import (
	"testing"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestRefreshKeepsASectionOpen(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "1.00")
	raise := func(id string) {
		s.BrowserAs(apitest.Auditor).Act(shell.Root+shell.FindingsPath, "raise", htmlform.FormField, "raise", "finding", id, "about", no, "why", "paid twice")
	}
	raise("pair/2")
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	b.LogIn(apitest.Auditor)
	b.Open(shell.Root + shell.FindingsPath)
	b.Choose("#findings summary")
	raise("pair/1")
	b.Has(`#findings [value="pair/1"]`)
	if got := consoletest.Ask[string](b, `[...document.querySelectorAll('#findings details[open] [name=id]')].map((id) => id.value).join()`); got != "pair/2" {
		t.Errorf("open sections: %q, want that of pair/2", got)
	}
}

// In a real browser, Enter in the rejection reason neither approves nor rejects, however
// often it is pressed, and the reason survives until the rejection is recorded.
func TestEnterDoesNotApprove(t *testing.T) {
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	c := consoletest.NewChrome(t, s.Site)
	for _, l := range []consoletest.Look{{Width: consoletest.Desk, Lang: "zh-Hans", Dark: false, Script: true}, {Width: consoletest.Phone, Lang: "zh-Hant", Dark: false, Script: false}} {
		no := s.Request("150.00", "AWAITING_APPROVAL")
		b := c.Tab(l)
		b.As("owner")
		b.Open("/console/records/" + no)
		const reason = "too much"
		b.Fill("why", reason)
		commands := s.Commands.Load()
		for range 2 {
			if _, err := chromedp.RunResponse(b, chromedp.SendKeys(chromedp.CSS(`[name="why"]`), "\r")); err != nil {
				t.Fatal(err)
			}
			b.Has(".problem")
		}
		b.Sound("enter-1-no-choice")
		b.Press(`button[value="reject"]`)
		b.Sees("¥150.00")
		b.Sound("enter-2-confirm")
		b.Press(`button[value="back"]`)
		if got := consoletest.Ask[string](b, `document.querySelector('[name=why]').value`); got != reason || s.Commands.Load() != commands {
			t.Fatalf("the reason is %q, and %d commands were sent", got, s.Commands.Load()-commands)
		}
		b.Press(`button[value="reject"]`)
		b.Press(`button.danger[name="confirmation"]`)
		s.Session(apitest.Owner).Get("/console/records/"+no).Has(t, `<span class="badge bad">`+consoletest.Heading("label.state.REJECTED"), reason)
	}
}

// Pressing a button takes the focus from the field before it sends the form.
func TestRefreshKeepsATypedCode(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := consoletest.NewSite(t)
	p := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o1"})
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	b.As("agent")
	b.Open("/console/records/" + p.PayoutNo)
	b.Fill("code", "123456")
	b.Run(chromedp.Evaluate[chromedp.Void](`document.querySelector('[value=confirm]').focus(), refresh()`, chromedp.EvalAwaitPromise))
	if got := consoletest.Ask[string](b, `document.querySelector('[name=code]').value`); got != "123456" {
		t.Errorf("after a refresh the code is %q", got)
	}
}

func TestActionsFollowThePayout(t *testing.T) {
	s := consoletest.NewSite(t)
	p := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o1"})
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	b.LogIn(apitest.Platform)
	b.Open("/console/records/" + p.PayoutNo)
	code, err := s.Code(t.Context(), p.PayoutNo)
	if err == nil {
		_, err = s.As(apitest.Agent).Merchant("m1").Confirm(t.Context(), p.PayoutNo, code)
	}
	if err != nil {
		t.Fatal(err)
	}
	b.Has(`#actions [value=returned]`)
	const evidence = `document.querySelector('#actions [name=evidence]').value`
	b.Run(chromedp.Evaluate[chromedp.Void](evidence+` = 'letter', refresh()`, chromedp.EvalAwaitPromise))
	if got := consoletest.Ask[string](b, evidence); got != "letter" {
		t.Errorf("after a refresh the evidence is %q", got)
	}
}

// Without a connection a page says that it may be old, until there is one again.
func TestOffline(t *testing.T) {
	b := consoletest.NewChrome(t, consoletest.NewSite(t)).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: true})
	b.As("agent")
	for _, away := range []bool{true, false} {
		consoletest.Emulate(b, network.OverrideNetworkState, network.OverrideNetworkStateParams{Offline: away, DownloadThroughput: -1, UploadThroughput: -1})
		b.Await("the notice", func() bool { return consoletest.Ask[bool](b, `document.getElementById('offline').hidden`) != away })
		b.Sound("offline")
	}
}

func TestPageSaysThatItsRefreshIsRefused(t *testing.T) {
	s := consoletest.NewSite(t)
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: true})
	b.As("agent")
	b.Run(chromedp.Evaluate[chromedp.Void](`void (fetchPage = async () => new Response('', { status: 404 }))`))
	s.Pay("o1", "5.00")
	b.Await("the notice", func() bool { return !consoletest.Ask[bool](b, `document.getElementById('offline').hidden`) })
}
