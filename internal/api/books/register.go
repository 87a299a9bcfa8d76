// Package books has the routes for wallets, statements and statistics, and for the outcomes of
// payments that rails and people report.
package books

import (
	"context"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/rails"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	Books             reconcile.Books
	Originals         reconcile.Originals
	Orders            workflow.Orders
	Metrics           prometheus.Registerer
	Rail              func(name string) rails.Rail
	Rails             func(ctx context.Context, book bool) ([]types.Rail, error)
	DemoRail          demoRail
	SameAccount       func(rail string) []string
	LockLogins        func(context.Context) error
	WarnOfOutstanding func(context.Context, *route.Call, *types.Changed)
	Funds             func() ([]types.FundsAccount, error)
	CheckFunds        func(ctx context.Context, rail string, entered *domain.Money, by string) ([]types.FundsAccount, error)
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router  *route.Router
	unknown prometheus.Counter // payments that rails report, and that match no payout
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) *Handlers {
	s := &Handlers{Deps: deps, router: router, unknown: unknownPayments(deps.Metrics)}
	s.walletRoutes()
	s.statementRoutes()
	s.statementFileRoutes()
	s.reconciliationRoutes()
	s.outcomeRoutes()
	s.statisticRoutes()
	s.fundsRoutes()
	s.recoveryRoutes()
	return s
}

type demoRail interface {
	rails.Rail
	Statement(ctx context.Context, merchant string) ([]types.StatementLine, error)
}
