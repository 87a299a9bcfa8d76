//go:build long

package bundle_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/domain"
)

// The page reaches the same verdicts, and offers a file of the largest allowed size for saving.
func TestPageAttachments(t *testing.T) {
	if testing.Short() {
		t.Skip("long: a browser")
	}
	w, chat := newWorld(t, 60), bytes.Repeat([]byte("chat"), domain.MaxAttachmentBytes/4)
	cases, p := w.attachmentCases(t, chat), openPage(t)
	p.do(chromedp.SendKeys(chromedp.CSS("#key"), w.keys()))
	// The page may not fetch, so the test keeps the blobs behind its links.
	ask[bool](p, `(globalThis.blobs = {}, (create => URL.createObjectURL = b => { const address = create(b); blobs[address] = b; return address; })(URL.createObjectURL), true)`)
	for i, c := range cases {
		ask[bool](p, `(result = null, true)`)
		p.do(chromedp.SetUploadFiles(chromedp.CSS("#file"), []string{p.write(fmt.Sprint(i, ".txt"), c.file)}))
		got := ask[string](p, `new Promise(done => { const look = () => result ? done(result.refused?.code ?? "good") : setTimeout(look, 20); look(); })`)
		if got != c.verdict {
			t.Errorf("%s: %s, want %s", c.name, got, c.verdict)
		}
		saved := ask[[]string](p, `Promise.all([...document.querySelectorAll("a[download]")].map(async a => a.download + " " + hex(await sha256(await blobs[a.href].arrayBuffer()))))`)
		if i > 0 {
			if len(saved) > 0 {
				t.Errorf("%s: the page offers %q", c.name, saved)
			}
			continue
		}
		if want := fmt.Sprintf("%[1]x.png %[1]x", sha256.Sum256(chat)); len(saved) != 2 || saved[0] != want {
			t.Errorf("the page offers %q, want %q first", saved, want)
		}
		if text := ask[string](p, `document.getElementById("out").innerText`); !strings.Contains(text, "The <b>summary</b>.") {
			t.Errorf("the page lacks the summary:\n%.500s", text)
		}
	}
}
