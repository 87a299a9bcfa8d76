// Package uploads has the pages that take a file: batches, orders, past payouts and statements.
package uploads

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{batchHandler, severalHandler, elsewhereUploadHandler, orderUploadHandler, statementUploadHandler}}
