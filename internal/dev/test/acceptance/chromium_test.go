//go:build long

package acceptance

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/dev/test/chromepath"
	"github.com/amends-ledger/amends/internal/dev/test/download"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// screen is the size of a browser window.
type screen struct{ width, height int64 }

var desk, phone = screen{1280, 900}, screen{390, 844}

// startChromium runs a browser until the test ends, or skips the test.
func startChromium(t *testing.T, flags ...chromedp.ExecAllocatorOption) context.Context {
	t.Helper()
	path, err := chromepath.Find()
	if err != nil {
		t.Skip(err)
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU, chromedp.WSURLReadTimeout(hangTimeout),
		// No page can reach a host but this machine.
		chromedp.Flag("no-proxy-server", true), chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1"))
	ctx, stop := chromedp.NewExecAllocator(context.Background(), append(options, flags...)...)
	t.Cleanup(stop)
	ctx, end := chromedp.NewContext(ctx)
	t.Cleanup(end)
	if err := chromedp.Do(ctx); err != nil {
		t.Fatal(err)
	}
	return ctx
}

// person is a browser window with its own cookies, in Simplified Chinese.
type person struct {
	t      *testing.T
	ctx    context.Context
	screen screen
}

func newPerson(t *testing.T, chromium context.Context, s screen) *person {
	t.Helper()
	ctx, end := chromedp.NewContext(chromium, chromedp.WithNewBrowserContext())
	t.Cleanup(end)
	ctx, stop := context.WithTimeout(ctx, 2*hangTimeout)
	t.Cleanup(stop)
	p := &person{t, ctx, s}
	p.resize(s)
	_, err := chromedp.Call(ctx, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: network.Headers{"Accept-Language": "zh-CN"}})
	p.must(err)
	return p
}

func (p *person) must(err error) {
	p.t.Helper()
	if err != nil {
		page, _ := chromedp.Run(p.ctx, chromedp.Evaluate[string](`location.href + "\n" + document.body.innerText`)) // the first error matters
		p.t.Fatalf("%v\n%s", err, page)
	}
}

func (p *person) resize(s screen) {
	p.t.Helper()
	_, err := chromedp.Call(p.ctx, emulation.SetDeviceMetricsOverride,
		emulation.SetDeviceMetricsOverrideParams{Width: s.width, Height: s.height, DeviceScaleFactor: 1, Mobile: s == phone})
	p.must(err)
}

// script calls a JavaScript function that returns a string.
func script(function string, args ...any) chromedp.Action[string] {
	encoded, _ := json.Marshal(append([]any{}, args...)) // they are strings and lists of strings
	return chromedp.Evaluate[string](fmt.Sprintf("(%s)(...%s)", function, encoded), chromedp.EvalAwaitPromise)
}

func (p *person) call(function string, args ...any) string {
	p.t.Helper()
	result, err := chromedp.Run(p.ctx, script(function, args...))
	p.must(err)
	return result
}

// load does something that leads to a page, which must not be an error.
func (p *person) load(action chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	response, err := chromedp.RunResponse(p.ctx, action)
	if err == nil && response.Status != http.StatusOK {
		err = fmt.Errorf("status %d", response.Status)
	}
	p.must(err)
}

func (p *person) open(address string) {
	p.t.Helper()
	p.load(chromedp.Navigate(address))
}

// pressScript fills in a form and presses its button in one step, because a page replaces parts of
// itself when the ledger changes. It fails where a person could not press the button.
const pressScript = `async (selector, pairs) => {
	await Promise.allSettled(document.querySelector(selector)?.getAnimations().map((a) => a.finished) ?? []); // it may ignore taps at first
	const button = document.querySelector(selector);
	if (!button) throw new Error("the page has no " + selector);
	for (let i = 0; i < pairs.length; i += 2) {
		const field = button.form.elements[pairs[i]];
		if (!field) throw new Error("the form has no field " + pairs[i]);
		if (field.type === "checkbox") field.checked = true; else field.value = pairs[i + 1];
	}
	if (button.form && !button.form.checkValidity()) throw new Error("the form of " + selector + " is incomplete");
	button.scrollIntoView({block: "center", behavior: "instant"});
	const box = button.getClientRects()[0];
	if (!box || button.disabled || !button.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2))) throw new Error(selector + " is hidden, covered or disabled");
	button.click();
	return "";
}`

// press follows a link or submits a form, with the given field names and values.
func (p *person) press(selector string, pairs ...string) {
	p.t.Helper()
	p.load(func(ctx context.Context, target *chromedp.Target) (done chromedp.Void, err error) {
		_, err = script(pressScript, selector, append([]string{}, pairs...))(ctx, target)
		return done, err
	})
}

// do presses the button of an action.
func (p *person) do(action string, pairs ...string) {
	p.t.Helper()
	p.press(`main button[name=do][value="`+action+`"]`, pairs...)
}

func (p *person) confirm() {
	p.t.Helper()
	p.press(`button[name=confirmation]`)
}

// text is that of the first element that matches; "" if there is none.
func (p *person) text(selector string) string {
	p.t.Helper()
	return p.call(`(selector) => document.querySelector(selector)?.textContent.trim() ?? ""`, selector)
}

// see returns the text of an element that must be on the page.
func (p *person) see(selector string) string {
	p.t.Helper()
	text := p.text(selector)
	if text == "" {
		p.must(fmt.Errorf("the page has no %s", selector))
	}
	return text
}

// await reloads the page until it has an element: views and rails work in the background.
func (p *person) await(selector string) {
	p.t.Helper()
	poll.Until(p.t, "the page has "+selector, func() bool {
		if p.text(selector) != "" {
			return true
		}
		p.load(chromedp.Reload())
		return false
	})
}

// contains fails unless an element has each of these texts.
func (p *person) contains(selector string, texts ...string) {
	p.t.Helper()
	for _, want := range texts {
		if got := p.see(selector); !strings.Contains(got, want) {
			p.t.Errorf("%s lacks %q: %s", selector, want, got)
		}
	}
}

// unfold opens a details element, and any that it is in.
func (p *person) unfold(selector string) {
	p.t.Helper()
	p.call(`(selector) => {
		for (let folded = document.querySelector(selector); folded; folded = folded.parentElement.closest("details")) folded.open = true;
		return "";
	}`, selector)
}

// choose puts a file into the page's file field.
func (p *person) choose(name, content string) {
	p.t.Helper()
	p.see(`label[for=f-file]`)
	file := filepath.Join(p.t.TempDir(), name)
	p.must(os.WriteFile(file, []byte(content), 0o600))
	p.must(chromedp.Do(p.ctx, chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{file})))
}

// attach adds a file to a payout or case.
func (p *person) attach(name, content string) {
	p.t.Helper()
	p.unfold("#attach")
	p.choose(name, content)
	p.do("attach")
	p.contains("#files", name)
}

// save presses the button of an action that downloads a text file, and returns the file.
func (p *person) save(action string, pairs ...string) string {
	p.t.Helper()
	content, err := os.ReadFile(download.File(p.ctx, p.t, func() {
		p.call(pressScript, `main button[name=do][value="`+action+`"]`, append([]string{}, pairs...))
	}))
	p.must(err)
	return string(content)
}

// upload chooses a file, checks that there is a preview, and imports it.
func (p *person) upload(name, content string) {
	p.t.Helper()
	p.choose(name, content)
	p.do("preview")
	p.see("#preview")
	p.do("import")
	p.see("#uploaded")
}

// download returns the text behind a link.
func (p *person) download(selector string) string {
	p.t.Helper()
	return p.call(`async (selector) => (await fetch(document.querySelector(selector).href)).text()`, selector)
}

// picture saves the page at both sizes, if AMENDS_PICTURES names a directory.
func (p *person) picture(name string) {
	p.t.Helper()
	dir := os.Getenv("AMENDS_PICTURES")
	if dir == "" {
		return
	}
	for _, s := range []screen{desk, phone} {
		p.resize(s)
		png, err := chromedp.Run(p.ctx, chromedp.FullScreenshot(100))
		p.must(err)
		p.must(os.WriteFile(filepath.Join(dir, fmt.Sprintf("%s-%d.png", name, s.width)), png, 0o600))
	}
	p.resize(p.screen)
}
