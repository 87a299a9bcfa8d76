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
	s := newSite(t)
	no := s.pay("o1", "12.30")
	(&formSite{site: s}).addCase(no)
	s.refuse("o2")
	c := newChrome(t, s)
	b := c.tab(look{phone, "en", false, true})
	b.open("/console/login")
	b.sound("login")
	turns := 0
	roles := []string{"owner", "platform", "agent", "auditor"}
	for _, as := range roles {
		b.as(as)
		for _, p := range allPages() {
			if i := slices.IndexFunc(roles, func(role string) bool { return seenBy(role, &p) }); i < 0 || roles[i] != as {
				continue // it is somebody else's, or was looked at already
			}
			at := "/console" + strings.ReplaceAll(sample.Replace(p.path), samplePayout, no) + "?merchant=m1"
			for _, width := range []int64{phone, desk} {
				langs := explain.Langs()
				b.turn(look{width, string(langs[turns%len(langs)]), turns/2%2 == 1, true})
				turns++
				b.open(at)
				b.sound(p.name + "-" + as)
			}
		}
	}
	if turns < 2*len(allPages()) {
		t.Errorf("%d looks at %d pages", turns, len(allPages()))
	}
	b.turn(look{phone, "zh-Hans", true, true})
	b.open("/console/account")
	b.press(`.page form[action="/console/logout"] button`)
	b.sound("logged-out")
	if _, err := s.As(apitest.Owner).Caller(t.Context()); err != nil { // it is the browser that forgets
		t.Error(err)
	}
}

// sound takes a picture of a page, and fails where somebody could not use it.
func (b *tab) sound(name string) {
	b.t.Helper()
	b.picture(name + "-" + map[bool]string{true: "phone", false: "desk"}[b.look.width < 600])
	b.fits(name)
	if !b.look.script {
		return // nothing can run there, and the page is the same
	}
	b.run(chromedp.Evaluate[chromedp.Void](axe(b.t)))
	faults, err := chromedp.Run(b, chromedp.Evaluate[[]string](axeRun, chromedp.EvalAwaitPromise))
	if err != nil {
		b.t.Fatal(err)
	}
	for _, f := range faults {
		b.t.Errorf("%s at %d in %s, dark %t: %s", name, b.look.width, b.look.lang, b.look.dark, f)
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

// fits fails where a page does not fit the window.
func (b *tab) fits(name string) {
	b.t.Helper()
	for _, w := range ask[[]string](b, cut) {
		b.t.Errorf("%s at %d in %s: %s", name, b.look.width, b.look.lang, w)
	}
}
