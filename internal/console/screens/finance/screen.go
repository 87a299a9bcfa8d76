// Package finance has the wallet and its reconciliation.
package finance

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{financeHandler, pastHandler, walletHandler}}
