//go:build long

package console

import (
	"testing"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestRefreshKeepsASectionOpen(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := newSite(t)
	no := s.pay("o1", "1.00")
	raise := func(id string) {
		s.as(apitest.Auditor).act(Root+findingsPath, "raise", formField, "raise", "finding", id, "about", no, "why", "paid twice")
	}
	raise("pair/2")
	b := newChrome(t, s).tab(look{desk, "en", false, true})
	b.logIn(apitest.Auditor)
	b.open(Root + findingsPath)
	b.choose("#findings summary")
	raise("pair/1")
	b.has(`#findings [value="pair/1"]`)
	if got := ask[string](b, `[...document.querySelectorAll('#findings details[open] [name=id]')].map((id) => id.value).join()`); got != "pair/2" {
		t.Errorf("open sections: %q, want that of pair/2", got)
	}
}

// In a real browser, Enter in the rejection reason neither approves nor rejects, however
// often it is pressed, and the reason survives until the rejection is recorded.
func TestEnterDoesNotApprove(t *testing.T) {
	s := newFormSite(t, openShop)
	c := newChrome(t, s.site)
	for _, l := range []look{{desk, "zh-Hans", false, true}, {phone, "zh-Hant", false, false}} {
		no := s.request("150.00", "AWAITING_APPROVAL")
		b := c.tab(l)
		b.as("owner")
		b.open("/console/records/" + no)
		const reason = "too much"
		b.fill("why", reason)
		commands := s.commands.Load()
		for range 2 {
			if _, err := chromedp.RunResponse(b, chromedp.SendKeys(chromedp.CSS(`[name="why"]`), "\r")); err != nil {
				t.Fatal(err)
			}
			b.has(".problem")
		}
		b.sound("enter-1-no-choice")
		b.press(`button[value="reject"]`)
		b.sees("¥150.00")
		b.sound("enter-2-confirm")
		b.press(`button[value="back"]`)
		if got := ask[string](b, `document.querySelector('[name=why]').value`); got != reason || s.commands.Load() != commands {
			t.Fatalf("the reason is %q, and %d commands were sent", got, s.commands.Load()-commands)
		}
		b.press(`button[value="reject"]`)
		b.press(`button.danger[name="confirmation"]`)
		s.session(apitest.Owner).get("/console/records/"+no).has(t, `<span class="badge bad">`+heading("label.state.REJECTED"), reason)
	}
}

// Pressing a button takes the focus from the field before it sends the form.
func TestRefreshKeepsATypedCode(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := newSite(t)
	p := s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o1"})
	b := newChrome(t, s).tab(look{desk, "en", false, true})
	b.as("agent")
	b.open("/console/records/" + p.PayoutNo)
	b.fill("code", "123456")
	b.run(chromedp.Evaluate[chromedp.Void](`document.querySelector('[value=confirm]').focus(), refresh()`, chromedp.EvalAwaitPromise))
	if got := ask[string](b, `document.querySelector('[name=code]').value`); got != "123456" {
		t.Errorf("after a refresh the code is %q", got)
	}
}

func TestActionsFollowThePayout(t *testing.T) {
	s := newSite(t)
	p := s.ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o1"})
	b := newChrome(t, s).tab(look{desk, "en", false, true})
	b.logIn(apitest.Platform)
	b.open("/console/records/" + p.PayoutNo)
	code, err := s.Code(t.Context(), p.PayoutNo)
	if err == nil {
		_, err = s.As(apitest.Agent).Merchant("m1").Confirm(t.Context(), p.PayoutNo, code)
	}
	if err != nil {
		t.Fatal(err)
	}
	b.has(`#actions [value=returned]`)
	const evidence = `document.querySelector('#actions [name=evidence]').value`
	b.run(chromedp.Evaluate[chromedp.Void](evidence+` = 'letter', refresh()`, chromedp.EvalAwaitPromise))
	if got := ask[string](b, evidence); got != "letter" {
		t.Errorf("after a refresh the evidence is %q", got)
	}
}

// Without a connection a page says that it may be old, until there is one again.
func TestOffline(t *testing.T) {
	b := newChrome(t, newSite(t)).tab(look{phone, "en", false, true})
	b.as("agent")
	for _, away := range []bool{true, false} {
		emulate(b, network.OverrideNetworkState, network.OverrideNetworkStateParams{Offline: away, DownloadThroughput: -1, UploadThroughput: -1})
		b.await("the notice", func() bool { return ask[bool](b, `document.getElementById('offline').hidden`) != away })
		b.sound("offline")
	}
}

func TestPageSaysThatItsRefreshIsRefused(t *testing.T) {
	s := newSite(t)
	b := newChrome(t, s).tab(look{phone, "en", false, true})
	b.as("agent")
	b.run(chromedp.Evaluate[chromedp.Void](`void (fetchPage = async () => new Response('', { status: 404 }))`))
	s.pay("o1", "5.00")
	b.await("the notice", func() bool { return !ask[bool](b, `document.getElementById('offline').hidden`) })
}
