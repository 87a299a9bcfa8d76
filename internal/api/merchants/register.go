// Package merchants has the routes for merchants, their staff and quotas, and policies.
package merchants

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/logins"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/policy/agreement"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	Logins     *logins.Handlers
	Orders     *orders.File // nil if they are not stored here
	Agreements *agreement.Library
	Due        func(ctx context.Context, merchant string) error

	RequireUpgrade func(ctx context.Context, feature string) error
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router *route.Router

	// Features that are registered later set these.
	RemoveOwnersWebhooks func(context.Context, *route.Call) error
	WarnOfOutstanding    func(context.Context, *route.Call, *types.Changed)
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) *Handlers {
	s := &Handlers{Deps: deps, router: router}
	s.merchantRoutes()
	s.setupRoutes()
	s.agreementRoutes()
	s.agentRoutes()
	s.ruleRoutes()
	return s
}
