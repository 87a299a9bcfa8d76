//go:build long

package consoletest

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
	s *Site
}

// NewChrome opens the browser, or skips the test where there is none. Only tests with the tag long have it.
func NewChrome(t testing.TB, s *Site) *chrome {
	t.Helper()
	chromium.once.Do(startChromium)
	if chromium.skip != "" {
		t.Skip(chromium.skip)
	}
	if chromium.err != nil {
		t.Fatal(chromium.err)
	}
	return &chrome{chromium.ctx, t, s}
}

// Widths of screens, in pixels.
const (
	Phone = 390
	Desk  = 1280
)

// stepTimeout ends a hang. It limits a step and not the test, which on a busy machine may take any time.
const stepTimeout = 5 * time.Minute

// Tab opens a page of somebody's own, with cookies of its own.
func (c *chrome) Tab(l Look) *Tab {
	c.t.Helper()
	ctx, end := chromedp.NewContext(c, chromedp.WithNewBrowserContext())
	c.t.Cleanup(end)
	ctx, stop := context.WithCancel(ctx)
	b := &Tab{ctx, c.t, c.s, l, time.AfterFunc(stepTimeout, stop)}
	c.t.Cleanup(func() { b.watchdog.Stop() })
	Emulate(b, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: !l.Script})
	b.Turn(l)
	return b
}

// Turn makes the next pages be seen in another way.
func (b *Tab) Turn(l Look) {
	b.T.Helper()
	b.Look = l
	scheme, height := "light", int64(900)
	if l.Dark {
		scheme = "dark"
	}
	if l.Width < 600 {
		height = 844
	}
	Emulate(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: l.Width, Height: height, DeviceScaleFactor: 1, Mobile: l.Width < 600})
	Emulate(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}}})
	Emulate(b, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: network.Headers{"Accept-Language": l.Lang}})
}

// Tab is a page in the browser.
type Tab struct {
	context.Context
	T        testing.TB
	s        *Site
	Look     Look
	watchdog *time.Timer // cancels the context; run resets it
}

// Emulate gives the browser a command of its protocol.
func Emulate[P, R any](b *Tab, command cdp.Command[P, R], params P) {
	b.T.Helper()
	if _, err := chromedp.Call(b, command, params); err != nil {
		b.T.Fatal(err)
	}
}

// Run does things one after the other.
func (b *Tab) Run(steps ...chromedp.Action[chromedp.Void]) {
	b.T.Helper()
	b.watchdog.Reset(stepTimeout)
	if err := chromedp.Do(b, steps...); err != nil {
		b.Picture("failed")
		b.T.Fatal(err)
	}
}

// Ask is what an expression comes to on the page.
func Ask[T any](b *Tab, expression string) T {
	b.T.Helper()
	v, err := chromedp.Run(b, chromedp.Evaluate[T](expression))
	if err != nil {
		b.T.Fatal(err)
	}
	return v
}

// Open goes to an address of the site.
func (b *Tab) Open(path string) {
	b.T.Helper()
	b.Run(chromedp.Navigate(b.s.URL + path))
}

// LogIn opens the login page and pastes a token.
func (b *Tab) LogIn(as client.Token) {
	b.T.Helper()
	b.Open("/console/login")
	b.PasteToken(as)
}

// PasteToken submits the login page's form for tokens, which starts collapsed.
func (b *Tab) PasteToken(as client.Token) {
	b.T.Helper()
	b.Choose(`details.card summary`)
	b.Fill("token", string(as))
	b.Press(`details form[action="/console/login"] button`)
}

// As goes in by the demo's link.
func (b *Tab) As(role string) {
	b.T.Helper()
	b.Open("/console/demo?as=" + role)
}

// Fill types into a field of a form, in place of what is there.
func (b *Tab) Fill(name, text string) {
	b.T.Helper()
	field := `[name="` + name + `"]:not([type=hidden])`
	b.AwaitVisible(field)
	// A live refresh may replace the field until it has the focus.
	focus := fmt.Sprintf(`document.querySelector(%q).focus(), document.activeElement.select()`, field)
	b.Run(chromedp.Evaluate[chromedp.Void](focus), chromedp.KeyEvent(text))
}

// AwaitVisible waits until an element can be seen.
func (b *Tab) AwaitVisible(selector string) {
	b.T.Helper()
	b.watchdog.Reset(stepTimeout)
	b.Await(selector, func() bool {
		return Ask[bool](b, fmt.Sprintf(`{
			const target = document.querySelector(%q);
			!!target?.checkVisibility() && getComputedStyle(target).pointerEvents !== 'none';
		}`, selector))
	})
}

// Click finds an element and clicks it in one step, and fails where a person could not. chromedp.Click
// takes several steps, between which the page may replace or move the element.
func Click(selector string) chromedp.Action[chromedp.Void] {
	return chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`{
		const target = document.querySelector(%q);
		target.scrollIntoView({block: 'center'});
		const box = target.getClientRects()[0], hit = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
		if (target.disabled || !target.contains(hit)) throw new Error('disabled or covered: ' + target.outerHTML);
		target.focus();
		target.click();
	}`, selector), func(p *runtime.EvaluateParams) { p.UserGesture = new(true) })
}

// Press clicks something and waits for the page that it leads to.
func (b *Tab) Press(selector string) {
	b.T.Helper()
	b.AwaitVisible(selector)
	if _, err := chromedp.RunResponse(b, Click(selector)); err != nil {
		b.Picture("failed")
		b.T.Fatalf("press %s: %v", selector, err)
	}
}

// Picture writes the page as it is seen into the folder that AMENDS_PICTURES names.
func (b *Tab) Picture(name string) {
	b.T.Helper()
	folder := os.Getenv("AMENDS_PICTURES")
	if folder == "" {
		return
	}
	png, err := chromedp.Run(b, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.WriteFile(filepath.Join(folder, name+".png"), png, 0o600)
	}
	if err != nil {
		b.T.Error(err)
	}
}
