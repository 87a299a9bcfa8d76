// Package docs embeds the manual, which the console serves at /manual/.
package docs

import "embed"

// Files holds the manual's Markdown pages, pictures and schemas. Their names and contents change
// between releases.
//
//go:embed *.md internals operating pictures reference zh
var Files embed.FS
