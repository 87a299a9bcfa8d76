// Package login has logging in and out, invitations, and a person's own account.
package login

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Routes: loginRoutes, Handlers: []shell.Handler{accountHandler, rolesHandler}}
