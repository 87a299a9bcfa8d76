// Package manual serves the pages of docs/ as HTML. A page keeps its file name, so its relative
// links work unchanged. The manual needs no login, runs no script and loads nothing from elsewhere.
package manual

import (
	"bytes"
	_ "embed"
	"html/template"
	"io/fs"
	"log/slog"
	"net/http"
	"path"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/docs"
	"github.com/amends-ledger/amends/internal/format/texts"
)

// Root is the address of the list of pages. The rest of the manual is below it.
const Root = "/manual/"

const (
	chinese       = "zh/"
	contentPolicy = "default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
)

var (
	//go:embed page.html
	layout string
	//go:embed manual.css
	style []byte
)

// embedded renders the manual on first use, so that it does not delay a start.
var embedded = sync.OnceValues(func() (map[string][]byte, error) { return renderAll(docs.Files) })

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
	pages, err := embedded()
	if err != nil {
		slog.Error("manual: cannot render the pages", "error", err)
		http.Error(w, "the manual is unavailable", http.StatusInternalServerError)
		return
	}
	status, contentType, body := lookUp(pages, strings.TrimPrefix(r.URL.Path, Root))
	h.Set("Content-Type", contentType)
	w.WriteHeader(status)
	_, _ = w.Write(body) // fails only if the reader has left
}

// lookUp answers an unknown name with the list of pages.
func lookUp(pages map[string][]byte, name string) (status int, contentType string, body []byte) {
	const asHTML = "text/html; charset=utf-8"
	if page, ok := pages[name]; ok {
		return http.StatusOK, asHTML, page
	}
	if name == "manual.css" {
		return http.StatusOK, "text/css; charset=utf-8", style
	}
	if file, err := docs.Files.ReadFile(name); err == nil {
		return http.StatusOK, http.DetectContentType(file), file
	}
	return http.StatusNotFound, asHTML, pages[""]
}

type link struct{ Title, Href string }

// page is what page.html shows: a Markdown page, or lists of links.
type page struct {
	Name, Title string
	Body        template.HTML
	Outline     []link
	Sections    []section
}

func (p page) Lang() string {
	if strings.HasPrefix(p.Name, chinese) {
		return "zh-Hans"
	}
	return "en"
}

func (p page) Say(key string) string { return texts.In(p.Lang()).Say(key) }

// renderAll returns the HTML of every page and list by its address below Root.
func renderAll(files fs.FS) (map[string][]byte, error) {
	shell, err := template.New("page").Parse(layout)
	if err != nil {
		return nil, err
	}
	var pages, folders []page
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		var p page
		switch {
		case err != nil:
		case entry.IsDir():
			p, err = listFolder(files, name)
			folders = append(folders, p)
		case path.Ext(name) == ".md":
			p, err = readPage(files, name)
			pages = append(pages, p)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	pages = append(pages, contents("", pages), contents(chinese, pages))
	rendered := map[string][]byte{}
	for _, p := range append(pages, folders...) {
		var out bytes.Buffer
		if err := shell.Execute(&out, p); err != nil {
			return nil, err
		}
		rendered[p.Name] = out.Bytes()
	}
	return rendered, nil
}
