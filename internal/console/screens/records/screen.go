// Package records has the list of payouts, the search, and the pages of one payout.
package records

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{attachmentHandler, evidenceHandler, recordHandler, recordsHandler, replayHandler, searchHandler}}
