package bundle

import (
	"bytes"
	_ "embed"
)

//go:embed page.html
var page []byte

// Page is a verifier in one HTML file, which needs a browser and nothing else. It proves
// what Check proves, except that it can't tell the story again.
func Page() []byte { return bytes.Replace(page, []byte("/*TEXTS*/{}"), textsJSON(), 1) }
