package api

import (
	"context"
	"encoding/json"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// Upkeep is what those who operate a server may ask of it beside its records. Each is optional:
// without it the answer says that it is not there.
type Upkeep struct {
	// Checkup looks whether the ledger's parts are as they should be.
	Checkup func(context.Context) types.Checkup
	// TryRails tries the connections of real rails, of all ("") or of one: keys, clock and
	// balance. Nothing is paid.
	TryRails func(ctx context.Context, rail string) ([]types.RailTrial, error)
	// Funds is the result of the last funds check.
	Funds func() ([]types.FundsAccount, error)
	// CheckFunds checks the account of a rail, or all accounts for "". A balance that somebody (by)
	// entered replaces the provider's. An unknown rail has no results.
	CheckFunds func(ctx context.Context, rail string, entered *domain.Money, by string) ([]types.FundsAccount, error)
	// CancelAtRail asks a rail to take a payment back that its customer has not confirmed.
	CancelAtRail func(ctx context.Context, payout string) error
	DemoRail     DemoRail
	Messaging    Messaging
	// SameAccount lists the other rails that pay from the account of a rail.
	SameAccount func(rail string) []string
	// Copy makes a copy of the ledger as of one moment, in the ledger's own folder, and tells
	// its name there.
	Copy func(ctx context.Context, views bool) (string, error)
	// Backfill sends the payouts of a plan through the ledger, and tells how many rows are done,
	// of how many. Its result is that of the verb, as JSON.
	Backfill func(ctx context.Context, plan types.Backfill, told func(done, of int)) (json.RawMessage, error)
}

// DemoRail is a rail that moves no money, and can be told what payments shall meet.
type DemoRail interface {
	Faults() types.RailFaults
	// Order keeps what payments to come shall meet; what can't be done is an error.
	Order(context.Context, types.RailFault) (types.RailFault, error)
	// Settle decides a payment that is held, and ends the silence about one; false: neither.
	Settle(ctx context.Context, payout string, paid bool) (bool, error)
	// Clear forgets what was ordered, and ends all silence.
	Clear(context.Context) error
}

// faultLister is a DemoRail whose faults are in a database, so that listing them can fail.
type faultLister interface {
	ListFaults(context.Context) (types.RailFaults, error)
}

// upkeepRoutes are for those who operate the server.
func (s *Server) upkeepRoutes() {
	register(s, huma.Operation{
		OperationID: "get-checkup", Method: http.MethodGet, Path: "/v1/checkup",
		Summary: "Run health checks on the ledger's components", Tags: []string{"operations"},
		Description: "Available only over the Unix socket in the data directory, because the response describes local files.",
	}, func(ctx context.Context, _ *call, _ *struct{}) (*bodyOf[types.Checkup], error) {
		if s.o.Upkeep.Checkup == nil {
			return nil, notServed()
		}
		return &bodyOf[types.Checkup]{s.o.Upkeep.Checkup(ctx)}, nil
	})
	s.copyRoute()
	s.backfillRoute()
}

// copyRoute freezes a ledger for who reads all of it: one that is served changes meanwhile.
func (s *Server) copyRoute() {
	register(s, huma.Operation{
		OperationID: "make-copy", Method: http.MethodPost, Path: "/v1/copies", DefaultStatus: http.StatusCreated,
		Summary: "Create a point-in-time copy of the ledger", Tags: []string{"operations"},
		Description: "Available only over the Unix socket in the data directory. The copy is created in that directory and hard-links completed log segments, " +
			"so it uses little disk space. Delete it after reading it; otherwise it is deleted after 24 hours.",
	}, func(ctx context.Context, _ *call, in *struct{ Body types.CopyRequest }) (*bodyOf[types.Copy], error) {
		if s.o.Upkeep.Copy == nil {
			return nil, notServed()
		}
		name, err := s.o.Upkeep.Copy(ctx, in.Body.Views)
		return &bodyOf[types.Copy]{types.Copy{Folder: name}}, err
	})
}

// backfillRoute sends the past through a ledger that is served.
func (s *Server) backfillRoute() {
	register(s, huma.Operation{
		OperationID: "create-backfill", Method: http.MethodPost, Path: "/v1/backfills", DefaultStatus: http.StatusAccepted,
		Summary: "Backfill historical payouts", Tags: []string{"operations"},
		Description: "Available only over the Unix socket in the data directory. Returns a job to poll. Copy the plan and data files " +
			"into the data directory first; they may be too large for a request body or for memory.",
	}, func(ctx context.Context, c *call, in *struct {
		Keyed
		Body types.Backfill
	},
	) (*bodyOf[types.Job], error) {
		if s.o.Upkeep.Backfill == nil {
			return nil, notServed()
		}
		return s.start(ctx, c, in.Key, jobData{What: jobBackfill, Plan: &in.Body})
	})
}

// notServed is the answer where a part is missing that only a service has.
func notServed() *problem {
	return newProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this operation is not configured on this server", "")
}
