package shell

import (
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"html/template"
	"io/fs"
	"mime"
	"net/http"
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

//go:embed assets
var assetFiles embed.FS

// assets are the style, the script and the pictures. Their names hold a hash of what is
// in them, so that browsers keep them for ever.
type assets struct {
	address map[string]string // by file name
	content map[string][]byte // by the name with its hash
}

func loadAssets() (*assets, error) {
	a := &assets{map[string]string{}, map[string][]byte{}}
	files, err := assetFiles.ReadDir("assets")
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		b, err := assetFiles.ReadFile("assets/" + f.Name())
		if err != nil {
			return nil, err
		}
		sum := sha256.Sum256(b)
		ext := path.Ext(f.Name())
		name := fmt.Sprintf("%s.%s%s", strings.TrimSuffix(f.Name(), ext), hex.EncodeToString(sum[:6]), ext)
		a.address[f.Name()], a.content[name] = Root+"/static/"+name, b
	}
	return a, nil
}

func (a *assets) serve(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("name")
	b, ok := a.content[name]
	if !ok {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
	w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	_, _ = w.Write(b) // who is gone needs no answer
}
