// Package disputes has the routes for disputes and attachments.
package disputes

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	Attachments  *attachment.Store
	FetchReceipt func(ctx context.Context, merchant, payout string) error
	ReplayPayout func(context.Context, *route.Call, *query.PayoutInput) (*query.Result[types.PayoutReplay], error)
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router *route.Router
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) {
	s := &Handlers{Deps: deps, router: router}
	s.disputeRoutes()
	s.attachmentRoutes()
}
