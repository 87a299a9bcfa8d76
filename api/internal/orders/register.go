// Package orders has the routes for orders and their refunds.
package orders

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/shop"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	Orders interface {
		workflow.Orders
		Put(ctx context.Context, merchant string, facts ...domain.OrderFacts) (replaced int, err error)
	}
	OrderSource func(ctx context.Context, merchant, orderNo string) (*types.OrderFacts, error)
	Shop        func(merchant string) (*shop.Shop, error)
	PayeeKinds  func(merchant string) []string

	RequireUpgrade func(ctx context.Context, feature string) error
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router      *route.Router
	calls       *sourceCalls
	orderSchema *huma.Schema
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) *Handlers {
	s := &Handlers{Deps: deps, router: router, calls: newSourceCalls()}
	s.orderSchema = router.Schema(types.OrderPut{}) // now, because requests read the registry without a lock
	s.orderRoutes()
	return s
}
