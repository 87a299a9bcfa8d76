// Package report has the home page, the report and exports.
package report

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{exportsHandler, exportHandler, homeHandler, reportHandler}}
