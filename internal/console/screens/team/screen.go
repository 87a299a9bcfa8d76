// Package team has agents, logins, tokens, limits and policies.
package team

import (
	"embed"

	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{accessHandler, agentHandler, limitsHandler, marksHandler, peopleHandler, policiesHandler, policyHandler, serviceHandler, teamHandler, tokensHandler}}
