//go:build long

package consoletest

import (
	"compress/gzip"
	_ "embed"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// Look is how somebody sees the pages.
type Look struct {
	Width  int64
	Lang   string
	Dark   bool
	Script bool
}

// Move presses one of the browser's own buttons, and fails unless a page of the console follows.
func (b *Tab) Move(button string) {
	b.T.Helper()
	b.Run(chromedp.Evaluate[chromedp.Void](`window.left = performance.now(), void 0`))
	left := Ask[float64](b, `window.left`)
	_ = chromedp.Do(b, chromedp.Evaluate[chromedp.Void](button)) // the page may be gone before it answers
	poll.Until(b.T, button, func() bool {
		arrived, err := chromedp.Run(b, chromedp.Evaluate[bool](fmt.Sprintf(`window.left !== %v && document.readyState === 'complete'`, left)))
		return err == nil && arrived // a page that is being left cannot answer
	})
	if at := Ask[string](b, `location.href`); !strings.HasPrefix(at, b.s.URL+shell.Root) || !Ask[bool](b, `!!document.querySelector('#menu, .page.join')`) {
		b.T.Fatalf("%s leads to %s: %s", button, at, Ask[string](b, `document.body.innerText`))
	}
}

const BackButton, ForwardButton, ReloadButton = `history.back()`, `history.forward()`, `location.reload()` // Scripts for the browser's buttons.

// LogInAs submits the open login page.
func (b *Tab) LogInAs(name string) {
	b.T.Helper()
	b.Fill("name", name)
	b.Fill("password", TestPassword)
	b.Press(`#log-in`)
}

// Sound takes a picture of a page, and fails where somebody could not use it.
func (b *Tab) Sound(name string) {
	b.T.Helper()
	b.Picture(name + "-" + map[bool]string{true: "phone", false: "desk"}[b.Look.Width < 600])
	b.Fits(name)
	if !b.Look.Script {
		return // nothing can run there, and the page is the same
	}
	b.Run(chromedp.Evaluate[chromedp.Void](axe(b.T)))
	faults, err := chromedp.Run(b, chromedp.Evaluate[[]string](axeRun, chromedp.EvalAwaitPromise))
	if err != nil {
		b.T.Fatal(err)
	}
	for _, f := range faults {
		b.T.Errorf("%s at %d in %s, dark %t: %s", name, b.Look.Width, b.Look.Lang, b.Look.Dark, f)
	}
}

// axe is axe-core, which finds what keeps people out.
func axe(t testing.TB) string {
	t.Helper()
	source, err := axeSource()
	if err != nil {
		t.Fatal(err)
	}
	return source
}

//go:embed testdata/axe/axe.min.js.gz
var packedAxe string

var axeSource = sync.OnceValues(func() (string, error) {
	z, err := gzip.NewReader(strings.NewReader(packedAxe))
	if err != nil {
		return "", err
	}
	b, err := io.ReadAll(z)
	return string(b), err
})

// axeRun tries every rule of WCAG 2.2 A and AA that a program can.
const axeRun = `axe.run(document, { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'], resultTypes: ['violations'] })
	.then((r) => r.violations.flatMap((v) => v.nodes.slice(0, 4).map((n) => v.id + ': ' + n.html.slice(0, 160) + ': ' + n.failureSummary.replace(/\s+/g, ' '))))`

// cut finds what is wider than the window, and texts that their boxes cut off.
const cut = `(() => {
	const wide = [], room = document.documentElement.clientWidth;
	if (document.documentElement.scrollWidth > room) wide.push('the page is ' + document.documentElement.scrollWidth + ' wide');
	document.querySelectorAll('body *').forEach((e) => {
		const style = getComputedStyle(e), box = e.getBoundingClientRect();
		if (!box.width || style.clipPath !== 'none' || e.closest('.skip')) return;
		const name = e.tagName + '.' + e.className + ' ' + (e.textContent || '').trim().slice(0, 40);
		if (box.right > room + 1 || box.left < -1) wide.push(name + ' is outside');
		if (style.overflowX !== 'visible' && !['INPUT', 'TEXTAREA', 'SELECT', 'svg'].includes(e.tagName) && e.scrollWidth > e.clientWidth + 1) wide.push(name + ' is cut');
	});
	return wide.slice(0, 8);
})()`

// Fits fails where a page does not fit the window.
func (b *Tab) Fits(name string) {
	b.T.Helper()
	for _, w := range Ask[[]string](b, cut) {
		b.T.Errorf("%s at %d in %s: %s", name, b.Look.Width, b.Look.Lang, w)
	}
}

// Sees waits until a text is on the page.
func (b *Tab) Sees(text string) {
	b.T.Helper()
	b.Await(text, func() bool { return strings.Contains(Ask[string](b, `document.body.innerText`), text) })
}

// Has waits until something is on the page. It comes by itself where there is a script;
// without one people press the button for a reload.
func (b *Tab) Has(selector string) {
	b.T.Helper()
	b.Await(selector, func() bool {
		there := Ask[bool](b, `!!document.querySelector('`+selector+`')`)
		if !there && !b.Look.Script {
			b.Run(chromedp.Reload())
		}
		return there
	})
}

// Await waits for a condition, and logs the page if it never holds.
func (b *Tab) Await(what string, there func() bool) {
	b.T.Helper()
	came := false
	defer func() {
		if !came {
			b.Picture("failed")
			b.T.Logf("the page shows\n%s", Ask[string](b, `document.body.innerText`))
		}
	}()
	poll.Until(b.T, what, there)
	came = true
}

// Choose clicks something that leads nowhere.
func (b *Tab) Choose(selector string) {
	b.T.Helper()
	b.AwaitVisible(selector)
	b.Run(Click(selector))
}

// PayoutNo is the one whose page is open.
func (b *Tab) PayoutNo() string {
	b.T.Helper()
	at := Ask[string](b, `location.pathname`)
	return at[strings.LastIndex(at, "/")+1:]
}

// Confirm reads the code of a payout and hands it in.
func (b *Tab) Confirm(payout string) {
	b.T.Helper()
	code, err := b.s.Code(b, payout)
	if err != nil {
		b.T.Fatal(err)
	}
	b.Fill("code", code)
	b.Press(`button[value="confirm"]`)
}

// SoundForm is sound at the end of the Pay form, where its sticky button covers no field.
func (b *Tab) SoundForm(name string) {
	b.T.Helper()
	b.Run(chromedp.Evaluate[chromedp.Void](`scrollTo(0, document.documentElement.scrollHeight)`))
	b.Sound(name)
}
