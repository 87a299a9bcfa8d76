//go:build long

package pay

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/aftersales"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func clickInFrame(b consoletest.HostTab, selector string) {
	b.T.Helper()
	b.InFrame(`document.querySelector(%q).click(), true`, selector)
}

func typeInFrame(b consoletest.HostTab, name, text string) {
	b.T.Helper()
	b.InFrame(`document.getElementById(%q).focus(), document.activeElement.select(), true`, "f-"+name)
	consoletest.Emulate(b.Tab, input.InsertText, input.InsertTextParams{Text: text})
}

func frameFits(b consoletest.HostTab, step string) {
	b.T.Helper()
	b.Picture("panel-" + step + "-" + b.Look.Lang)
	b.InFrame(`document.documentElement.scrollWidth <= innerWidth`)
}

// prefill posts a message from the host page, and returns once the panel's script has had it.
func prefill(b consoletest.HostTab, fields string) {
	b.T.Helper()
	b.InFrame(`window.delivered = false, addEventListener('message', () => { window.delivered = true; }), true`)
	consoletest.Ask[bool](b.Tab, `frames[0].postMessage({type: 'amends:prefill', `+fields+`}, '*'), true`)
	b.InFrame(`window.delivered`)
}

func TestPanelPaysFromTheAfterSalesPage(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	host, pages := consoletest.NewHost(t)
	s := consoletest.NewPanelSite(t, host)
	for order, lang := range map[string]explain.Lang{"o1": explain.English, "o2": "zh-Hans"} {
		ticket := "AS-" + order
		pages.Handle("/"+ticket, aftersales.Ticket{No: ticket, Order: order, Amends: s.URL, Shop: s.As(apitest.Agent).Merchant("m1")})
		s.Pay(order, "5.00")
		b := consoletest.NewHostTab(t, s, lang)
		b.Run(chromedp.Navigate(host + "/" + ticket))
		b.InFrame(`document.querySelector('.earlier').innerText.includes('¥5.00')`)
		b.InFrame(`document.cookie = 'probe=1; SameSite=None; Secure', document.cookie === '' && location.hash === ''`)
		b.InFrame(`document.forms[0].amount.value === '12.30' && document.forms[0].reason.value === 'shipping'`)
		clickInFrame(b, `[value=other]`)
		b.FrameShows(display.Say(lang, "pay.judged.code"))
		frameFits(b, "pay")
		clickInFrame(b, `[value=ask]`)
		b.Sees("CNY 12.30 AWAITING_SMS")

		no := strings.Fields(consoletest.Ask[string](b.Tab, `document.getElementById('results').innerText`))[1]
		code, err := s.Code(t.Context(), no)
		s.Must(nil, err)
		typeInFrame(b, "code", string(code[0]^1)+code[1:])
		clickInFrame(b, `[value=confirm]`)
		b.InFrame(`document.querySelector('.wrong [name=code]')`)
		frameFits(b, "code")
		typeInFrame(b, "code", code)
		clickInFrame(b, `[value=confirm]`)
		b.Sees(ticket + " " + no + " CNY 12.30 PAID")
		frameFits(b, "paid")

		owner := s.Session(apitest.Owner)
		owner.Get("/console/records/"+no).Has(t, ticket, consoletest.Heading("label.entry.after_sales_detail"))
		found, err := s.Owner().PayoutsPage(t.Context(), client.PayoutFilter{Search: ticket, Entries: []string{"after_sales_detail"}}, client.Page{})
		if err != nil || len(found.Payouts) != 1 || found.Payouts[0].Status != "PAID" {
			t.Errorf("the search for %s finds %+v, %v", ticket, found.Payouts, err)
		}
		clickInFrame(b, "#back")
		b.InFrame(`document.querySelector('.earlier').innerText.includes('¥12.30')`)
	}
}

// A typed account is forwarded to the next step, and cancelling has a confirmation page.
func TestPanelRetriesAndConfirms(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	host, _ := consoletest.NewHost(t)
	s := consoletest.NewPanelSite(t, host)
	b := consoletest.NewHostTab(t, s, explain.English)
	b.Frame(host, s.Link("o1"))
	typeInFrame(b, "amount", "8")
	clickInFrame(b, `#more-reasons summary`)
	clickInFrame(b, `[value=other]`)
	clickInFrame(b, `#extras summary`)
	typeInFrame(b, "payee", "alipay:2088123412341234")

	b.InFrame(`document.forms[0].action = '/healthz'`) // not a page of the panel, like a proxy's error
	clickInFrame(b, `[value=ask]`)
	b.FrameShows(consoletest.Message("panel.offline"))
	b.InFrame(`document.forms[0].action = '/console/pay'`)
	clickInFrame(b, `[value=ask]`)
	b.InFrame(`document.getElementById('typed').innerText.includes('2088123412341234') && document.getElementById('offline').hidden`)

	clickInFrame(b, `[value=cancel]`)
	clickInFrame(b, `.danger[name=confirmation]`)
	b.InFrame(`JSON.parse(document.getElementById('payment').dataset.result).status === 'CANCELLED'`)
	b.InFrame(`JSON.parse(document.getElementById('payment').dataset.result).simulated`)
}

func TestPanelRefusalsInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	host, _ := consoletest.NewHost(t)
	neighbour, _ := consoletest.NewHost(t)
	unlisted, _ := consoletest.NewHost(t)
	s := consoletest.NewPanelSite(t, host, neighbour)
	b, link := consoletest.NewHostTab(t, s, explain.English), s.Link("o1")
	const blocked, ready = `location.protocol === 'chrome-error:'`, `document.forms[0].amount`

	t.Log("an unlisted origin cannot frame the panel, and a listed one no other page")
	b.Frame(unlisted, link)
	b.InFrame(blocked)
	b.Frame(host, "/console/login")
	b.InFrame(blocked)

	t.Log("a message changes neither the order, the ticket, the account nor what the agent typed")
	b.Frame(host, link)
	b.InFrame(ready)
	prefill(b, `amount: '7', reason: 'other', order: 'o2', external: 'T-2', payee: 'wechat:x'`)
	b.InFrame(`['amount', 'order', 'external', 'payee'].map((name) => document.forms[0][name].value).join() === '7,o1,T-1,'`)
	typeInFrame(b, "amount", "8")
	prefill(b, `amount: '99'`)
	b.InFrame(`document.forms[0].amount.value === '8'`)
	frameFits(b, "narrow")

	t.Log("another order is refused")
	b.InFrame(`document.forms[0].order.value = 'o2'`)
	clickInFrame(b, `[value=ask]`)
	b.FrameShows(consoletest.Message("problem.OUTSIDE_PANEL"))

	t.Log("a link opens once, the host is told so, and a new one replaces it in the same frame")
	b.Frame(host, link)
	b.FrameShows(consoletest.Message("panel.ended"))
	b.Await("the host is told to renew", func() bool { return consoletest.Ask[bool](b.Tab, `received.join() === 'amends:expired'`) })
	consoletest.Ask[string](b.Tab, fmt.Sprintf(`document.querySelector('iframe').src = %q`, s.URL+s.Link("o2")))
	b.InFrame(`document.forms[0].order.value === 'o2'`)

	t.Log("an open panel and an unused link expire")
	link = s.Link("o1")
	s.Ahead.Store(int64(time.Hour))
	clickInFrame(b, `[value=check]`)
	b.Await("the host is told", func() bool {
		return consoletest.Ask[bool](b.Tab, `received.join() === 'amends:expired,amends:ready,amends:expired'`)
	})
	b.Frame(host, link)
	b.FrameShows(consoletest.Message("panel.ended"))

	t.Log("a listed origin that is not the link's can neither send nor receive")
	b.Frame(neighbour, s.Link("o1"))
	b.InFrame(ready)
	prefill(b, `amount: '7'`)
	b.InFrame(`document.forms[0].amount.value === ''`)
	b.InFrame(`parent.postMessage({type: 'last'}, '*'), true`)
	b.Await("only the last message", func() bool { return consoletest.Ask[bool](b.Tab, `received.join() === 'last'`) })

	if all := consoletest.Listed(s.Session(apitest.Owner).Get("/console/records")); len(all) != 0 {
		t.Errorf("payouts were requested: %v", all)
	}
}
