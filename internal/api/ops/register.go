// Package ops has the routes for operators: health, jobs, views, rails, messaging and the sandbox.
package ops

import (
	"context"
	"encoding/json"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/storage/jobs"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	Shared       jobs.Store // nil without a cluster
	Metrics      *prometheus.Registry
	Ready        func(context.Context) []types.Check
	Projections  func(context.Context) ([]projections.Status, error)
	Rails        func(ctx context.Context, book bool) ([]types.Rail, error)
	Simulated    func(context.Context) (bool, error)
	Texted       func(ctx context.Context, merchant string) ([]types.Texted, error)
	Checkup      func(context.Context) types.Checkup
	CheckupIn    func(ctx context.Context, lang string) types.Checkup
	Health       func(context.Context) (types.Health, error)
	Version      string
	TryRails     func(ctx context.Context, rail string) ([]types.RailTrial, error)
	CancelAtRail func(ctx context.Context, payout string) error
	VoidTests    func(ctx context.Context, by ledger.Request) (int, error)
	Copy         func(ctx context.Context, views bool) (string, error)
	Backfill     func(ctx context.Context, plan types.Backfill, told func(done, of int)) (json.RawMessage, error)
	DemoRail     demoRail
	Messaging    interface {
		SMSProvider() types.SMSProvider
		TestSMS(ctx context.Context, phone string, lang explain.Lang) error
		ConfirmTestSMS(code string) (bool, error)
		Channels() ([]types.NotificationChannel, error)
		TestChannel(ctx context.Context, name string) error
	}
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router *route.Router
	Queues route.Queues[jobData]
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) *Handlers {
	s := &Handlers{Deps: deps, router: router}
	s.railRoutes()
	s.messagingRoutes()
	s.sandboxRoutes()
	s.voidRoute()
	s.upkeepRoutes()
	s.healthRoutes()
	s.projectionRoutes()
	s.jobRoutes()
	s.startJobs()
	return s
}

type demoRail interface {
	ListFaults(context.Context) (types.RailFaults, error)
	Order(context.Context, types.RailFault) (types.RailFault, error)
	Settle(ctx context.Context, payout string, paid bool) (bool, error)
	Clear(context.Context) error
}
