//go:build long

package bundle_test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/dev/test/chromepath"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// opened is the page in a real Chromium, as a file on somebody's disk.
type opened struct {
	context.Context
	t   *testing.T
	dir string
}

func openPage(t *testing.T) *opened {
	t.Helper()
	path, err := chromepath.Find()
	if err != nil {
		t.Skip(err)
	}
	ctx, stop := chromedp.NewExecAllocator(t.Context(), append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU)...)
	t.Cleanup(stop)
	ctx, end := chromedp.NewContext(ctx)
	t.Cleanup(end)
	ctx, over := context.WithTimeout(ctx, 10*time.Minute) // on a machine that is busy with ten other things
	t.Cleanup(over)
	p := &opened{ctx, t, t.TempDir()}
	p.do(chromedp.Navigate("file://" + p.write("verify.html", bundle.Page())))
	return p
}

func (p *opened) write(name string, content []byte) string {
	p.t.Helper()
	name = filepath.Join(p.dir, name)
	if err := os.WriteFile(name, content, 0o600); err != nil {
		p.t.Fatal(err)
	}
	return name
}

func (p *opened) do(steps ...chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	if err := chromedp.Do(p, steps...); err != nil {
		p.t.Fatal(err)
	}
}

// ask is what an expression comes to on the page.
func ask[T any](p *opened, expression string) T {
	p.t.Helper()
	v, err := chromedp.Run(p, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
	if err != nil {
		p.t.Fatal(err)
	}
	return v
}

// keys are what somebody gives who trusts the ledger's key and the witness's.
func (w *world) keys() string { return w.key.Public.String() + "\n" + w.witness.Key.String() }

// A lawyer opens the page from the disk, gives the key and the file, and reads the verdict.
func TestPage(t *testing.T) {
	if testing.Short() {
		t.Skip("long: a browser")
	}
	w := newWorld(t, 60)
	good := w.small(t)
	p := openPage(t)
	if ask[bool](p, `/https?:|src=|@import|url\(/.test(document.documentElement.outerHTML.replace(/https? address|https 地址|https 地址/g, ""))`) {
		t.Error("the page needs something else")
	}
	p.do(chromedp.SendKeys(chromedp.CSS("#key"), w.keys()))
	shown := func(name string, file []byte) string {
		t.Helper()
		p.do(chromedp.SetUploadFiles(chromedp.CSS("#file"), []string{p.write(name, file)}))
		return ask[string](p, `new Promise(done => { const look = () => { const v = document.querySelector(".verdict"); v && v.dataset.seen !== "1" ? (v.dataset.seen = "1", done(document.getElementById("out").innerText)) : setTimeout(look, 20); }; look(); })`)
	}
	say := texts.In("en").Say
	part := func(name string) string { // the longest piece of a message between its values
		message, _ := texts.In("en").Text(name)
		return slices.MaxFunc(regexp.MustCompile(`\{\w+\}`).Split(message, -1), func(a, b string) int { return len(a) - len(b) })
	}
	text := shown("good.txt", good)
	for _, want := range []string{"✓ " + say("evidence.good"), part("evidence.sealed"), part("evidence.witnessed"), "PayoutRequested", say("evidence.not.told")} {
		if !strings.Contains(text, want) {
			t.Errorf("the page does not say %q of a good bundle:\n%.1500s", want, text)
		}
	}
	forged := slices.Clone(good)
	at := strings.Index(string(forged), `"amount":"`) + len(`"amount":"`)
	forged[at] = '0' + (forged[at]-'0'+1)%10
	if text := shown("forged.txt", forged); !strings.HasPrefix(text, "✗ "+say("evidence.bad")) || strings.Contains(text, "PayoutRequested") {
		t.Errorf("of a forged one it says:\n%.500s", text)
	}
	if folder := os.Getenv("AMENDS_PICTURES"); folder != "" {
		shown("good.txt", good)
		png, err := chromedp.Run(p, chromedp.CaptureScreenshot())
		if err == nil {
			err = os.WriteFile(filepath.Join(folder, "evidence.png"), png, 0o600)
		}
		if err != nil {
			t.Error(err)
		}
	}

	// The same changes as TestEveryChangeIsRefused, inside the page.
	ask[bool](p, fmt.Sprintf(`(globalThis.good = Uint8Array.from(atob(%q), c => c.charCodeAt(0)), globalThis.keys = %q, true)`, base64.StdEncoding.EncodeToString(good), w.keys()))
	n := changes(2_000)
	got := ask[string](p, fmt.Sprintf(`(async () => {
		if (await verdict(good, keys) !== "good") return "the good one is refused";
		for (let i = 0; i < %d; i += 64) {
			const all = [];
			for (let j = i; j < i + 64; j++) {
				const b = good.slice(), at = j %% b.length;
				b[at] += 1 + (j * 7919) %% 255;
				all.push(verdict(b, keys));
			}
			const at = (await Promise.all(all)).findIndex(v => v !== "seal");
			if (at >= 0) return "byte " + (i + at) %% good.length + " changed: " + await all[at];
		}
		return "";
	})()`, n))
	if got != "" {
		t.Error(got)
	}
	w.alike(t, p)
}

// alike seals changed bundles again with the ledger's key, and compares both verifiers. Only
// what follows from the rules may be good to the page and not to Check.
func (w *world) alike(t *testing.T, p *opened) {
	t.Helper()
	text, random := textOf(w.small(t)), rand.New(rand.NewPCG(5, 6))
	var files []string
	var want []string
	for len(files) < 400 {
		at, was := random.IntN(len(text)), byte(0)
		was, text[at] = text[at], []byte(" \n0a9Z\"=")[random.IntN(8)]
		line := string(text[strings.LastIndexByte(string(text[:at]), '\n')+1:])
		if file := w.resealed(t, text); file != nil && !strings.HasPrefix(line, "story ") {
			files, want = append(files, base64.StdEncoding.EncodeToString(file)), append(want, w.structure(file))
		}
		text[at] = was
	}
	list, err := json.Marshal(files)
	if err != nil {
		t.Fatal(err)
	}
	got := ask[[]string](p, fmt.Sprintf(`Promise.all(%s.map(f => verdict(Uint8Array.from(atob(f), c => c.charCodeAt(0)), keys)))`, list))
	good := 0
	for i := range got {
		if got[i] != want[i] {
			file, _ := base64.StdEncoding.DecodeString(files[i])
			t.Fatalf("the page says %s, and Check %s, of\n%.3000s", got[i], want[i], file)
		}
		if got[i] == "good" {
			good++
		}
	}
	if good == 0 || good > len(got)/4 {
		t.Errorf("%d of %d are good", good, len(got))
	}
}

// structure is the verdict without that on the story, in the page's words.
func (w *world) structure(file []byte) string {
	b, err := bundle.Open(file, w.key.Public)
	if err == nil {
		_, err = b.CheckOnly(w.witness.Key)
	}
	switch {
	case err == nil:
		return "good"
	case errors.Is(err, bundle.ErrSeal):
		return "seal"
	case errors.Is(err, bundle.ErrForm):
		return "form"
	}
	return "proof"
}
