//go:build long

package consoletest

import (
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/text/explain"
)

// NewHost serves a site at localhost, which to a browser is another site than the console's
// 127.0.0.1. Its page /frame frames any link and collects the messages that it receives.
func NewHost(t *testing.T) (origin string, _ *http.ServeMux) {
	mux := http.NewServeMux()
	mux.HandleFunc("/frame", func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `<!doctype html><script>var received = []; onmessage = (e) => received.push(e.data.type)</script>
			<iframe sandbox="allow-scripts allow-forms allow-same-origin" width="300" height="860" src="%s"></iframe>`, html.EscapeString(r.FormValue("link")))
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return strings.Replace(server.URL, "127.0.0.1", "localhost", 1), mux
}

// HostTab is a tab that blocks third-party cookies, on a page with one frame.
type HostTab struct{ *Tab }

// NewHostTab opens a tab for a site that frames the panel.
func NewHostTab(t *testing.T, s *PanelSite, lang explain.Lang) HostTab {
	b := NewChrome(t, s.Site).Tab(Look{900, string(lang), false, true})
	Emulate(b, network.SetCookieControls, network.SetCookieControlsParams{EnableThirdPartyCookieRestriction: true})
	return HostTab{b}
}

// Frame loads the host's page with a panel link.
func (b HostTab) Frame(host, link string) {
	b.T.Helper()
	b.Run(chromedp.Navigate(host + "/frame?link=" + url.QueryEscape(b.s.URL+link)))
}

// InFrame evaluates an expression in the frame until it is true.
func (b HostTab) InFrame(format string, args ...any) {
	b.T.Helper()
	expression := fmt.Sprintf(format, args...)
	b.watchdog.Reset(stepTimeout)
	b.Await(expression, func() bool { // each call fails while the frame loads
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

// FrameShows waits for a text in the panel.
func (b HostTab) FrameShows(text string) {
	b.T.Helper()
	b.InFrame(`document.body.innerText.includes(%q)`, text)
}
