// Package audit has the routes for replays, evidence, checkpoints, samples and findings.
package audit

import (
	"context"

	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/ledger"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	*route.Commands
	*query.Reader

	Past          *ledger.Past
	Checkpoints   *audit.Checkpoints
	Witnesses     *witness.Panel
	Countersigned func() (audit.Checkpoint, bool, error)
	Attachments   *attachment.Store
	LoginNames    func(ctx context.Context, merchant string) (map[string]string, error) // by person ID
	Version       string
	Clustered     bool // other nodes sign checkpoints too
}

// Handlers serves the routes.
type Handlers struct {
	Deps
	router *route.Router
}

// Register adds the routes.
func Register(router *route.Router, deps Deps) *Handlers {
	s := &Handlers{Deps: deps, router: router}
	s.auditRoutes()
	s.replayRoutes()
	s.sampleRoutes()
	s.evidenceRoutes()
	return s
}
