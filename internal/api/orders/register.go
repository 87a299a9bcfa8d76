// Package orders has the routes for orders and their refunds.
package orders

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	Orders     *orders.File // nil if they are not stored here
	Purchases  *purchase.Registry
	Sources    *Sources // of Purchases
	PayeeKinds func(merchant string) []string
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router *route.Router
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) {
	s := &Handlers{Deps: deps, router: router}
	// Now, because requests read the registry of schemas without a lock.
	s.Sources.shape = router.Shape(types.OrderPut{})
	s.orderRoutes()
}
