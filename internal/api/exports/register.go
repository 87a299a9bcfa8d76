// Package exports has the routes for exports, and writes their files in the background.
package exports

import (
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/storage/jobs"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	ExportFormats  map[string]func(bom bool) export.Format
	Exports, Chart string
	Shared         jobs.Store // nil without a cluster
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router *route.Router
	Queues route.Queues[exportData]
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) *Handlers {
	s := &Handlers{Deps: deps, router: router}
	s.exportRoutes()
	s.Start()
	return s
}
