//go:build long

package acceptance

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/internal/dev/test/htmlpage"
)

// tab is a browser tab without scripts, for tests that load too many pages for Chromium.
type tab struct {
	t      *testing.T
	client *http.Client
	at     *url.URL
	status int
	page   *html.Node
	panel  string // the credential of a pay panel, if the tab shows one
}

func newTab(t *testing.T, address string) *tab {
	t.Helper()
	return (&tab{t: t, client: newVisitor(), at: new(url.URL)}).open(address)
}

func (b *tab) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func (b *tab) load(method, address string, form url.Values) {
	b.t.Helper()
	b.send(method, address, "application/x-www-form-urlencoded", form.Encode())
}

func (b *tab) send(method, address, media, body string) {
	b.t.Helper()
	to, err := b.at.Parse(address)
	b.must(err)
	r, err := http.NewRequestWithContext(b.t.Context(), method, to.String(), strings.NewReader(body))
	b.must(err)
	r.Header.Set("Content-Type", media)
	r.Header.Set("Sec-Fetch-Site", "same-origin")
	r.Header.Set("Accept-Language", "en")
	if b.panel != "" {
		r.Header.Set("Amends-Panel", b.panel)
	}
	response, err := b.client.Do(r)
	b.must(err)
	defer response.Body.Close()
	b.at, b.status = response.Request.URL, response.StatusCode
	b.page, err = html.Parse(response.Body)
	b.must(err)
}

func (b *tab) wantOK() *tab {
	b.t.Helper()
	if b.status != http.StatusOK {
		b.t.Fatalf("%s: status %d: %s", b.at, b.status, b.text("main"))
	}
	return b
}

func (b *tab) open(address string) *tab {
	b.t.Helper()
	b.load(http.MethodGet, address, nil)
	return b.wantOK()
}

// do sends the form that has a button with this value, with pairs of names and values filled in,
// and confirms if the next page asks.
func (b *tab) do(button string, pairs ...string) *tab {
	b.t.Helper()
	b.submit(button, pairs...)
	b.wantOK().confirm()
	return b.wantOK()
}

// confirm agrees for as long as the page asks.
func (b *tab) confirm() {
	b.t.Helper()
	for _, next := range elements(b.page, "button") {
		if attribute(next, "name") == "confirmation" && b.status == http.StatusOK {
			b.submit(attribute(next, "value"))
			b.confirm()
			return
		}
	}
}

func (b *tab) hasButton(value string) bool {
	return slices.ContainsFunc(elements(b.page, "button"), func(n *html.Node) bool { return attribute(n, "value") == value })
}

// upload sends a file for its preview.
func (b *tab) upload(name, content string) *tab {
	b.t.Helper()
	forms := elements(b.page, "form")
	form := forms[slices.IndexFunc(forms, func(n *html.Node) bool { return attribute(n, "enctype") != "" })]
	var body strings.Builder
	parts := multipart.NewWriter(&body)
	for field, values := range defaultsOf(form) {
		b.must(parts.WriteField(field, values[0]))
	}
	b.must(parts.WriteField("do", "preview"))
	file, err := parts.CreateFormFile("file", name)
	b.must(err)
	_, err = io.WriteString(file, content)
	b.must(errors.Join(err, parts.Close()))
	b.send(http.MethodPost, attribute(form, "action"), parts.FormDataContentType(), body.String())
	return b.wantOK()
}

// submit is the first step of do, whatever the response.
func (b *tab) submit(button string, pairs ...string) {
	b.t.Helper()
	for _, form := range elements(b.page, "form") {
		for _, pressed := range elements(form, "button") {
			if attribute(form, "method") != "post" || attribute(pressed, "value") != button {
				continue
			}
			values := defaultsOf(form)
			for pair := range slices.Chunk(append(pairs, attribute(pressed, "name"), button), 2) {
				values.Set(pair[0], pair[1])
			}
			b.load(http.MethodPost, attribute(form, "action"), values)
			return
		}
	}
	b.t.Fatalf("%s has no button %q: %s", b.at, button, b.text("main"))
}

// text is that of the first element with this tag or #id.
func (b *tab) text(name string) string {
	if found := elements(b.page, name); len(found) > 0 {
		return textIn(found[0])
	}
	return ""
}

var (
	defaultsOf = htmlpage.Defaults
	textIn     = htmlpage.Text
	elements   = htmlpage.Elements
	attribute  = htmlpage.Attribute
)
