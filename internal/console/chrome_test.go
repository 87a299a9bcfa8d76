//go:build long

package console

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/chromepath"
)

func startChromium() {
	path, err := chromepath.Find()
	if err != nil {
		chromium.skip = err.Error()
		return
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU, chromedp.Flag("hide-scrollbars", true))
	options = append(options, chromedp.Flag("disable-site-isolation-trials", true)) // so that a tab can drive another site's frame
	ctx, stop := chromedp.NewExecAllocator(context.Background(), options...)
	ctx, end := chromedp.NewContext(ctx)
	chromium.ctx, chromium.stop = ctx, []func(){stop, end}
	chromium.err = chromedp.Do(ctx)
}

// chrome is a real browser on a site.
type chrome struct {
	context.Context
	t testing.TB
	s *site
}

// newChrome opens the browser, or skips the test with -short and where there is none.
func newChrome(t testing.TB, s *site) *chrome {
	t.Helper()
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	chromium.once.Do(startChromium)
	if chromium.skip != "" {
		t.Skip(chromium.skip)
	}
	if chromium.err != nil {
		t.Fatal(chromium.err)
	}
	return &chrome{chromium.ctx, t, s}
}

// look is how somebody sees the pages.
type look struct {
	width  int64
	lang   string
	dark   bool
	script bool
}

const (
	phone = 390
	desk  = 1280
)

// stepTimeout ends a hang. It limits a step and not the test, which on a busy machine may take any time.
const stepTimeout = 5 * time.Minute

// tab opens a page of somebody's own, with cookies of its own.
func (c *chrome) tab(l look) *tab {
	c.t.Helper()
	ctx, end := chromedp.NewContext(c, chromedp.WithNewBrowserContext())
	c.t.Cleanup(end)
	ctx, stop := context.WithCancel(ctx)
	b := &tab{ctx, c.t, c.s, l, time.AfterFunc(stepTimeout, stop)}
	c.t.Cleanup(func() { b.watchdog.Stop() })
	emulate(b, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: !l.script})
	b.turn(l)
	return b
}

// turn makes the next pages be seen in another way.
func (b *tab) turn(l look) {
	b.t.Helper()
	b.look = l
	scheme, height := "light", int64(900)
	if l.dark {
		scheme = "dark"
	}
	if l.width < 600 {
		height = 844
	}
	emulate(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: l.width, Height: height, DeviceScaleFactor: 1, Mobile: l.width < 600})
	emulate(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}}})
	emulate(b, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: network.Headers{"Accept-Language": l.lang}})
}

// tab is a page in the browser.
type tab struct {
	context.Context
	t        testing.TB
	s        *site
	look     look
	watchdog *time.Timer // cancels the context; run resets it
}

// emulate gives the browser a command of its protocol.
func emulate[P, R any](b *tab, command cdp.Command[P, R], params P) {
	b.t.Helper()
	if _, err := chromedp.Call(b, command, params); err != nil {
		b.t.Fatal(err)
	}
}

// run does things one after the other.
func (b *tab) run(steps ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	b.watchdog.Reset(stepTimeout)
	if err := chromedp.Do(b, steps...); err != nil {
		b.picture("failed")
		b.t.Fatal(err)
	}
}

// ask is what an expression comes to on the page.
func ask[T any](b *tab, expression string) T {
	b.t.Helper()
	v, err := chromedp.Run(b, chromedp.Evaluate[T](expression))
	if err != nil {
		b.t.Fatal(err)
	}
	return v
}

// open goes to an address of the site.
func (b *tab) open(path string) {
	b.t.Helper()
	b.run(chromedp.Navigate(b.s.URL + path))
}

// logIn opens the login page and pastes a token.
func (b *tab) logIn(as client.Token) {
	b.t.Helper()
	b.open("/console/login")
	b.pasteToken(as)
}

// pasteToken submits the login page's form for tokens, which starts collapsed.
func (b *tab) pasteToken(as client.Token) {
	b.t.Helper()
	b.choose(`details.card summary`)
	b.fill("token", string(as))
	b.press(`details form[action="/console/login"] button`)
}

// as goes in by the demo's link.
func (b *tab) as(role string) {
	b.t.Helper()
	b.open("/console/demo?as=" + role)
}

// fill types into a field of a form, in place of what is there.
func (b *tab) fill(name, text string) {
	b.t.Helper()
	field := `[name="` + name + `"]:not([type=hidden])`
	b.awaitVisible(field)
	// A live refresh may replace the field until it has the focus.
	focus := fmt.Sprintf(`document.querySelector(%q).focus(), document.activeElement.select()`, field)
	b.run(chromedp.Evaluate[chromedp.Void](focus), chromedp.KeyEvent(text))
}

func (b *tab) awaitVisible(selector string) {
	b.t.Helper()
	b.watchdog.Reset(stepTimeout)
	b.await(selector, func() bool {
		return ask[bool](b, fmt.Sprintf(`{
			const target = document.querySelector(%q);
			!!target?.checkVisibility() && getComputedStyle(target).pointerEvents !== 'none';
		}`, selector))
	})
}

// click finds an element and clicks it in one step, and fails where a person could not. chromedp.Click
// takes several steps, between which the page may replace or move the element.
func click(selector string) chromedp.Action[chromedp.Void] {
	return chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`{
		const target = document.querySelector(%q);
		target.scrollIntoView({block: 'center'});
		const box = target.getClientRects()[0], hit = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
		if (target.disabled || !target.contains(hit)) throw new Error('disabled or covered: ' + target.outerHTML);
		target.focus();
		target.click();
	}`, selector), func(p *runtime.EvaluateParams) { p.UserGesture = new(true) })
}

// press clicks something and waits for the page that it leads to.
func (b *tab) press(selector string) {
	b.t.Helper()
	b.awaitVisible(selector)
	if _, err := chromedp.RunResponse(b, click(selector)); err != nil {
		b.picture("failed")
		b.t.Fatalf("press %s: %v", selector, err)
	}
}

// picture writes the page as it is seen into the folder that AMENDS_PICTURES names.
func (b *tab) picture(name string) {
	b.t.Helper()
	folder := os.Getenv("AMENDS_PICTURES")
	if folder == "" {
		return
	}
	png, err := chromedp.Run(b, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.WriteFile(filepath.Join(folder, name+".png"), png, 0o600)
	}
	if err != nil {
		b.t.Error(err)
	}
}
