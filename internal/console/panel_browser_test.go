//go:build long

package console

import (
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/network"
	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/aftersales"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// newHost serves a site at localhost, which to a browser is another site than the console's
// 127.0.0.1. Its page /frame frames any link and collects the messages that it receives.
func newHost(t *testing.T) (origin string, _ *http.ServeMux) {
	mux := http.NewServeMux()
	mux.HandleFunc("/frame", func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `<!doctype html><script>var received = []; onmessage = (e) => received.push(e.data.type)</script>
			<iframe sandbox="allow-scripts allow-forms allow-same-origin" width="300" height="860" src="%s"></iframe>`, html.EscapeString(r.FormValue("link")))
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return strings.Replace(server.URL, "127.0.0.1", "localhost", 1), mux
}

// hostTab is a tab that blocks third-party cookies, on a page with one frame.
type hostTab struct{ *tab }

func newHostTab(t *testing.T, s *panelSite, lang explain.Lang) hostTab {
	b := newChrome(t, s.site).tab(look{900, string(lang), false, true})
	emulate(b, network.SetCookieControls, network.SetCookieControlsParams{EnableThirdPartyCookieRestriction: true})
	return hostTab{b}
}

func (b hostTab) frame(host, link string) {
	b.t.Helper()
	b.run(chromedp.Navigate(host + "/frame?link=" + url.QueryEscape(b.s.URL+link)))
}

// inFrame evaluates an expression in the frame until it is true.
func (b hostTab) inFrame(format string, args ...any) {
	b.t.Helper()
	expression := fmt.Sprintf(format, args...)
	b.watchdog.Reset(stepTimeout)
	b.await(expression, func() bool { // each call fails while the frame loads
		tree, err := chromedp.Call(b, cdppage.GetFrameTree, cdp.Empty{})
		if err != nil || len(tree.FrameTree.ChildFrames) == 0 {
			return false
		}
		world, err := chromedp.Call(b, cdppage.CreateIsolatedWorld, cdppage.CreateIsolatedWorldParams{FrameID: tree.FrameTree.ChildFrames[0].Frame.ID, WorldName: "test"})
		if err != nil {
			return false
		}
		ok, err := chromedp.Run(b, chromedp.Evaluate[bool]("!!("+expression+")", func(p *runtime.EvaluateParams) { p.ContextID = world.ExecutionContextID }))
		return err == nil && ok
	})
}

func (b hostTab) frameShows(text string) {
	b.t.Helper()
	b.inFrame(`document.body.innerText.includes(%q)`, text)
}

func clickInFrame(b hostTab, selector string) {
	b.t.Helper()
	b.inFrame(`document.querySelector(%q).click(), true`, selector)
}

func typeInFrame(b hostTab, name, text string) {
	b.t.Helper()
	b.inFrame(`document.getElementById(%q).focus(), document.activeElement.select(), true`, "f-"+name)
	emulate(b.tab, input.InsertText, input.InsertTextParams{Text: text})
}

func frameFits(b hostTab, step string) {
	b.t.Helper()
	b.picture("panel-" + step + "-" + b.look.lang)
	b.inFrame(`document.documentElement.scrollWidth <= innerWidth`)
}

// prefill posts a message from the host page, and returns once the panel's script has had it.
func prefill(b hostTab, fields string) {
	b.t.Helper()
	b.inFrame(`window.delivered = false, addEventListener('message', () => { window.delivered = true; }), true`)
	ask[bool](b.tab, `frames[0].postMessage({type: 'amends:prefill', `+fields+`}, '*'), true`)
	b.inFrame(`window.delivered`)
}

func TestPanelPaysFromTheAfterSalesPage(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	host, pages := newHost(t)
	s := newPanelSite(t, host)
	for order, lang := range map[string]explain.Lang{"o1": explain.English, "o2": "zh-Hans"} {
		ticket := "AS-" + order
		pages.Handle("/"+ticket, aftersales.Ticket{No: ticket, Order: order, Amends: s.URL, Shop: s.As(apitest.Agent).Merchant("m1")})
		s.pay(order, "5.00")
		b := newHostTab(t, s, lang)
		b.run(chromedp.Navigate(host + "/" + ticket))
		b.inFrame(`document.querySelector('.earlier').innerText.includes('¥5.00')`)
		b.inFrame(`document.cookie = 'probe=1; SameSite=None; Secure', document.cookie === '' && location.hash === ''`)
		b.inFrame(`document.forms[0].amount.value === '12.30' && document.forms[0].reason.value === 'shipping'`)
		clickInFrame(b, `[value=other]`)
		b.frameShows(say(lang, "pay.judged.code"))
		frameFits(b, "pay")
		clickInFrame(b, `[value=ask]`)
		b.sees("CNY 12.30 AWAITING_SMS")

		no := strings.Fields(ask[string](b.tab, `document.getElementById('results').innerText`))[1]
		code, err := s.Code(t.Context(), no)
		s.must(nil, err)
		typeInFrame(b, "code", string(code[0]^1)+code[1:])
		clickInFrame(b, `[value=confirm]`)
		b.inFrame(`document.querySelector('.wrong [name=code]')`)
		frameFits(b, "code")
		typeInFrame(b, "code", code)
		clickInFrame(b, `[value=confirm]`)
		b.sees(ticket + " " + no + " CNY 12.30 PAID")
		frameFits(b, "paid")

		owner := s.session(apitest.Owner)
		owner.get("/console/records/"+no).has(t, ticket, heading("label.entry.after_sales_detail"))
		found, err := s.owner().PayoutsPage(t.Context(), client.PayoutFilter{Search: ticket, Entries: []string{"after_sales_detail"}}, client.Page{})
		if err != nil || len(found.Payouts) != 1 || found.Payouts[0].Status != "PAID" {
			t.Errorf("the search for %s finds %+v, %v", ticket, found.Payouts, err)
		}
		clickInFrame(b, "#back")
		b.inFrame(`document.querySelector('.earlier').innerText.includes('¥12.30')`)
	}
}

// A typed account is forwarded to the next step, and cancelling has a confirmation page.
func TestPanelRetriesAndConfirms(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	host, _ := newHost(t)
	s := newPanelSite(t, host)
	b := newHostTab(t, s, explain.English)
	b.frame(host, s.link("o1"))
	typeInFrame(b, "amount", "8")
	clickInFrame(b, `#more-reasons summary`)
	clickInFrame(b, `[value=other]`)
	clickInFrame(b, `#extras summary`)
	typeInFrame(b, "payee", "alipay:2088123412341234")

	b.inFrame(`document.forms[0].action = '/healthz'`) // not a page of the panel, like a proxy's error
	clickInFrame(b, `[value=ask]`)
	b.frameShows(message("panel.offline"))
	b.inFrame(`document.forms[0].action = '/console/pay'`)
	clickInFrame(b, `[value=ask]`)
	b.inFrame(`document.getElementById('typed').innerText.includes('2088123412341234') && document.getElementById('offline').hidden`)

	clickInFrame(b, `[value=cancel]`)
	clickInFrame(b, `.danger[name=confirmation]`)
	b.inFrame(`JSON.parse(document.getElementById('payment').dataset.result).status === 'CANCELLED'`)
	b.inFrame(`JSON.parse(document.getElementById('payment').dataset.result).simulated`)
}

func TestPanelRefusalsInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	host, _ := newHost(t)
	neighbour, _ := newHost(t)
	unlisted, _ := newHost(t)
	s := newPanelSite(t, host, neighbour)
	b, link := newHostTab(t, s, explain.English), s.link("o1")
	const blocked, ready = `location.protocol === 'chrome-error:'`, `document.forms[0].amount`

	t.Log("an unlisted origin cannot frame the panel, and a listed one no other page")
	b.frame(unlisted, link)
	b.inFrame(blocked)
	b.frame(host, "/console/login")
	b.inFrame(blocked)

	t.Log("a message changes neither the order, the ticket, the account nor what the agent typed")
	b.frame(host, link)
	b.inFrame(ready)
	prefill(b, `amount: '7', reason: 'other', order: 'o2', external: 'T-2', payee: 'wechat:x'`)
	b.inFrame(`['amount', 'order', 'external', 'payee'].map((name) => document.forms[0][name].value).join() === '7,o1,T-1,'`)
	typeInFrame(b, "amount", "8")
	prefill(b, `amount: '99'`)
	b.inFrame(`document.forms[0].amount.value === '8'`)
	frameFits(b, "narrow")

	t.Log("another order is refused")
	b.inFrame(`document.forms[0].order.value = 'o2'`)
	clickInFrame(b, `[value=ask]`)
	b.frameShows(message("problem.OUTSIDE_PANEL"))

	t.Log("a link opens once, the host is told so, and a new one replaces it in the same frame")
	b.frame(host, link)
	b.frameShows(message("panel.ended"))
	b.await("the host is told to renew", func() bool { return ask[bool](b.tab, `received.join() === 'amends:expired'`) })
	ask[string](b.tab, fmt.Sprintf(`document.querySelector('iframe').src = %q`, s.URL+s.link("o2")))
	b.inFrame(`document.forms[0].order.value === 'o2'`)

	t.Log("an open panel and an unused link expire")
	link = s.link("o1")
	s.ahead.Store(int64(time.Hour))
	clickInFrame(b, `[value=check]`)
	b.await("the host is told", func() bool {
		return ask[bool](b.tab, `received.join() === 'amends:expired,amends:ready,amends:expired'`)
	})
	b.frame(host, link)
	b.frameShows(message("panel.ended"))

	t.Log("a listed origin that is not the link's can neither send nor receive")
	b.frame(neighbour, s.link("o1"))
	b.inFrame(ready)
	prefill(b, `amount: '7'`)
	b.inFrame(`document.forms[0].amount.value === ''`)
	b.inFrame(`parent.postMessage({type: 'last'}, '*'), true`)
	b.await("only the last message", func() bool { return ask[bool](b.tab, `received.join() === 'last'`) })

	if all := listed(s.session(apitest.Owner).get("/console/records")); len(all) != 0 {
		t.Errorf("payouts were requested: %v", all)
	}
}
