package docs

import "embed"

// Files holds the manual's Markdown pages, pictures and schemas. Their names and contents change
// between releases.
//
//go:embed *.md internals operating pictures reference zh
var Files embed.FS
