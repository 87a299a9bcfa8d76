// Package manual serves the pages of docs/ and the changelog as HTML, with navigation and a search.
// A page keeps its file name. The manual needs no login, runs no script and loads nothing from elsewhere.
package manual

import (
	"bytes"
	_ "embed"
	"log/slog"
	"net/http"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/docs"
)

// Root is the address of the list of pages. The rest of the manual is below it.
const Root = "/manual/"

const (
	chinese       = "zh/"
	indexFile     = "README.md" // in docs; the list of pages stands in for it
	changelogFile = "CHANGELOG.md"
	changelogPage = "changelog.md"
	contentPolicy = "default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"
)

var (
	//go:embed page.html
	layout string
	//go:embed manual.css
	style []byte
)

//go:generate cp ../../../CHANGELOG.md changelog.txt

// changelog is a generated copy. Only the root package could embed the original, and it imports this one.
//
//go:embed changelog.txt
var changelog []byte

// embedded parses the manual on first use, so that it does not delay a start.
var embedded = sync.OnceValues(func() (*book, error) { return readBook(docs.Files, changelog) })

// Serve answers a request for an address below Root.
func Serve(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", contentPolicy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		h.Set("Allow", "GET, HEAD")
		http.Error(w, "the manual is read-only", http.StatusMethodNotAllowed)
		return
	}
	name := strings.TrimPrefix(r.URL.Path, Root)
	status, contentType, body, err := lookUp(name, r.URL.Query().Get("q"))
	if err != nil {
		slog.Error("manual: cannot render the page", "error", err)
		http.Error(w, "the manual is unavailable", http.StatusInternalServerError)
		return
	}
	h.Set("Content-Type", contentType)
	w.WriteHeader(status)
	_, _ = w.Write(body) // fails only if the reader has left
}

// view is what page.html shows.
type view struct {
	Page     *page
	Groups   []group
	Results  *results
	NotFound bool
}

// lookUp answers an unknown name with the list of pages.
func lookUp(name, typed string) (status int, contentType string, body []byte, err error) {
	if name == "manual.css" {
		return http.StatusOK, "text/css; charset=utf-8", style, nil
	}
	b, err := embedded()
	if err != nil {
		return 0, "", nil, err
	}
	status = http.StatusOK
	v := view{Page: b.pages[name]}
	switch {
	case v.Page == nil:
		if file, err := docs.Files.ReadFile(name); err == nil {
			return http.StatusOK, http.DetectContentType(file), file, nil
		}
		status = http.StatusNotFound
		v = view{Page: b.pages[""], NotFound: true}
		if strings.HasPrefix(name, chinese) {
			v.Page = b.pages[chinese]
		}
	case v.Page.IsHome():
		v.Results = b.search(v.Page, typed)
	}
	v.Groups = b.groupsFor(v.Page)
	var out bytes.Buffer
	err = b.layout.Execute(&out, v)
	return status, "text/html; charset=utf-8", out.Bytes(), err
}
