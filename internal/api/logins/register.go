// Package logins has the routes for logins, sessions, invitations, tokens and second factors.
package logins

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/workflow"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	Reader    workflow.Reader
	Store     eventstore.Store
	Users     func(context.Context) (users.Stores, error)
	Factors   *totp.Guard
	PublicURL string
	ListenURL string
	StepUp    func(identity.Principal) (token string, expires time.Time, err error)

	// Tail answers even while Store refuses a log that is behind, so that the operator can find that out.
	Tail func(context.Context) (eventstore.Position, error)

	PanelOrigins []string
	// ReplaceSeenLinks is called when a login has lost a role, or a token is revoked.
	ReplaceSeenLinks func(context.Context, domain.RecordAccess) error
	Sandbox          func(merchant string) types.Sandbox
	// Endpoints lists the webhooks of a merchant, or of each merchant ("").
	Endpoints func(ctx context.Context, merchant string) ([]remaining.Endpoint, error)
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router      *route.Router
	directory   lazyUsers
	connections connections // may be nil
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) *Handlers {
	s := &Handlers{Deps: deps, router: router}
	s.factorRoutes()
	s.sessionRoutes()
	s.panelRoutes()
	s.memberRoutes()
	s.accessTokenRoutes()
	s.automatedAgentRoutes()
	s.accessLogRoutes()
	s.callerRoutes()
	return s
}
