package shell

import (
	"embed"
	"html/template"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/text/explain"
)

//go:embed templates/*.html
var TemplateFiles embed.FS

// pageTemplate returns the template of a page with the shell and the parts, in one language.
type pageTemplate = func() (*template.Template, error)

// ParseTemplates prepares every page once for each language: its functions know the language, so
// that no part needs to be told. A page is parsed when it is first shown, because each holds
// its own copy of all parts, and most are never shown in most languages.
func (c *Console) ParseTemplates(frame, shared fs.FS, screens []Screen) error {
	const parts = "templates/parts*.html"
	c.Templates = map[string]pageTemplate{}
	for _, lang := range explain.Langs() {
		base, err := template.New("shell.html").Funcs(display.Functions(lang, c.assets.address)).Option("missingkey=error").ParseFS(frame, "templates/shell.html", parts)
		if err == nil {
			_, err = base.ParseFS(shared, parts)
		}
		if err != nil {
			return err
		}
		for _, s := range append([]Screen{{Templates: frame}, {Templates: shared}}, screens...) {
			names, _ := fs.Glob(s.Templates, "templates/*.html") // only a malformed pattern fails
			own, _ := fs.Glob(s.Templates, parts)
			for _, name := range names {
				page := strings.TrimSuffix(path.Base(name), ".html")
				if page == "shell" || slices.Contains(own, name) {
					continue
				}
				c.Templates[string(lang)+"/"+page] = sync.OnceValues(func() (*template.Template, error) {
					t, err := base.Clone()
					if err != nil {
						return nil, err
					}
					return t.ParseFS(s.Templates, append([]string{name}, own...)...)
				})
			}
		}
	}
	return nil
}
