//go:build long

package acceptance

import (
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// customerPhone is a browser 390 pixels wide, in Simplified Chinese, with cookies of its own.
type customerPhone struct {
	context.Context
	t     *testing.T
	close func()
}

func newPhone(browser context.Context, t *testing.T, userAgent string) *customerPhone {
	ctx, end := chromedp.NewContext(browser, chromedp.WithNewBrowserContext())
	t.Cleanup(end)
	ctx, stop := context.WithTimeout(ctx, hangTimeout)
	t.Cleanup(stop)
	p := &customerPhone{ctx, t, end}
	p.must(chromedp.Call(p, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: 390, Height: 844, DeviceScaleFactor: 1, Mobile: true}))
	p.must(chromedp.Call(p, emulation.SetUserAgentOverride, emulation.SetUserAgentOverrideParams{UserAgent: userAgent}))
	p.must(chromedp.Call(p, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: network.Headers{"Accept-Language": "zh-CN"}}))
	return p
}

func (p *customerPhone) must(_ any, err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *customerPhone) open(address string) {
	p.t.Helper()
	p.must(nil, chromedp.Do(p, chromedp.Navigate(address)))
}

// see waits until the page, or one that it leads to, has loaded with a visible element.
func (p *customerPhone) see(selector string) {
	p.t.Helper()
	script := fmt.Sprintf(`document.readyState === 'complete' && !window.left && document.querySelector(%q)?.checkVisibility() ? '' : location.href + ': ' + document.body?.innerText`, selector)
	poll.For(p.t, func() error {
		instead, err := chromedp.Run(p, chromedp.Evaluate[string](script))
		if err == nil && instead != "" {
			err = fmt.Errorf("no %s at %s", selector, instead)
		}
		return err
	})
}

// tap clicks an element on the page.
func (p *customerPhone) tap(selector string) {
	p.t.Helper()
	p.see(selector)
	p.must(nil, chromedp.Do(p, chromedp.Click(chromedp.CSS(selector))))
}

// follow clicks an element that leads to another page: see does not accept the present one again.
func (p *customerPhone) follow(selector string) {
	p.t.Helper()
	p.see(selector)
	p.must(chromedp.Run(p, chromedp.Evaluate[bool](fmt.Sprintf(`window.left = true, setTimeout(() => document.querySelector(%q).click()), true`, selector))))
}

// back presses the browser's Back button: see does not accept the present page again.
func (p *customerPhone) back() {
	p.t.Helper()
	p.must(chromedp.Run(p, chromedp.Evaluate[bool](`window.left = true, onpagehide = () => { window.left = false }, setTimeout(() => history.back()), true`)))
}

// fill replaces the text of a field.
func (p *customerPhone) fill(selector, text string) {
	p.t.Helper()
	p.see(selector)
	p.must(chromedp.Run(p, chromedp.Evaluate[string](fmt.Sprintf(`document.querySelector(%q).value = %q`, selector, text))))
}

// audit waits for an element, and fails if the page is wider than the phone or axe-core finds a
// violation of WCAG 2.2 AA. It saves a screenshot if AMENDS_PICTURES names a folder.
func (p *customerPhone) audit(name, selector string) {
	p.t.Helper()
	p.see(selector)
	if folder := os.Getenv("AMENDS_PICTURES"); folder != "" {
		png, err := chromedp.Run(p, chromedp.CaptureScreenshot())
		p.must(nil, err)
		p.must(nil, os.WriteFile(filepath.Join(folder, "claim-"+name+".png"), png, 0o600))
	}
	file, err := os.Open("../consoletest/testdata/axe/axe.min.js.gz")
	p.must(nil, err)
	defer file.Close()
	unpacked, err := gzip.NewReader(file)
	p.must(nil, err)
	axe, err := io.ReadAll(unpacked)
	p.must(nil, err)
	faults, err := chromedp.Run(p, chromedp.Evaluate[[]string](string(axe)+`;
		axe.run(document, { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'], resultTypes: ['violations'] })
		.then((r) => r.violations.flatMap((v) => v.nodes.map((n) => v.id + ': ' + n.html)))
		.then((all) => document.documentElement.scrollWidth > 390 ? [...all, 'too wide'] : all)`, chromedp.EvalAwaitPromise))
	p.must(nil, err)
	for _, fault := range faults {
		p.t.Errorf("%s: %s", name, fault)
	}
}
