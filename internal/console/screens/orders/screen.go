// Package orders has the pages of orders, and of money that was paid elsewhere.
package orders

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{orderChangesHandler, orderEditHandler, ordersHandler, orderHandler, paidElsewhereHandler}}
