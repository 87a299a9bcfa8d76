// Package todo has what waits for a person: To do, the platform's queues, and findings.
package todo

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{findingsHandler, queuesHandler, todoHandler}}
