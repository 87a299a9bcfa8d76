// Package admin has the administration of merchants, connections and the service.
package admin

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{connectionsHandler, connectHandler, goLiveHandler, healthHandler, settingsHandler, merchantHandler, notificationsHandler, platformHandler, privacyHandler, setupHandler, webhooksHandler, webhookHandler}}
