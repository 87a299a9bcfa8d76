//go:build long

package console

import (
	"compress/gzip"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Every page of the table is right on a phone and on a desk: nothing scrolls sideways, no
// text is cut, and nobody is kept out who sees little, hears it read, or has a keyboard
// alone. Languages, light and dark take turns.
func TestLook(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	roundrobin.Skip(t, "layout does not depend on the node, and checking it takes long")
	s := NewSite(t)
	no := s.Pay("o1", "12.30")
	(&FormSite{Site: s}).AddCase(no)
	s.Refuse("o2")
	c := NewChrome(t, s)
	b := c.Tab(Look{Width: Phone, Lang: "en", Dark: false, Script: true})
	b.Open("/console/login")
	b.Sound("login")
	turns := 0
	roles := []string{"owner", "platform", "agent", "auditor"}
	for _, as := range roles {
		b.As(as)
		for _, p := range AllPages() {
			if i := slices.IndexFunc(roles, func(role string) bool { return SeenBy(role, &p) }); i < 0 || roles[i] != as {
				continue // it is somebody else's, or was looked at already
			}
			at := "/console" + strings.ReplaceAll(Sample.Replace(p.Path), SamplePayout, no) + "?merchant=m1"
			for _, width := range []int64{Phone, Desk} {
				langs := explain.Langs()
				b.Turn(Look{Width: width, Lang: string(langs[turns%len(langs)]), Dark: turns/2%2 == 1, Script: true})
				turns++
				b.Open(at)
				b.Sound(p.Name + "-" + as)
			}
		}
	}
	if turns < 2*len(AllPages()) {
		t.Errorf("%d looks at %d pages", turns, len(AllPages()))
	}
	b.Turn(Look{Width: Phone, Lang: "zh-Hans", Dark: true, Script: true})
	b.Open("/console/account")
	b.Press(`.page form[action="/console/logout"] button`)
	b.Sound("logged-out")
	if _, err := s.As(apitest.Owner).Caller(t.Context()); err != nil { // it is the browser that forgets
		t.Error(err)
	}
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

var axeSource = sync.OnceValues(func() (string, error) {
	f, err := os.Open("testdata/axe/axe.min.js.gz")
	if err != nil {
		return "", err
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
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
