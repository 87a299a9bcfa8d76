package shell

import (
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"mime"
	"net/http"
	"path"
	"strings"
)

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
