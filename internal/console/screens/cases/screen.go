// Package cases has disputes and their decisions.
package cases

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{caseHandler, caseDocumentHandler, casesHandler}}
