package ops

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
)

// upkeepRoutes are for those who operate the server.
func (s *Handlers) upkeepRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-checkup", Method: http.MethodGet, Path: "/v1/checkup",
		Summary: "Run health checks on the ledger's components", Tags: []string{"operations"},
		Description: "Available only over the Unix socket in the data directory, because the response describes local files.",
	}, func(ctx context.Context, c *route.Call, _ *struct{}) (*route.Body[types.Checkup], error) {
		if s.CheckupIn != nil {
			return route.OK(s.CheckupIn(ctx, string(c.Lang))), nil
		}
		if s.Checkup == nil {
			return nil, route.NotConfigured()
		}
		return route.OK(s.Checkup(ctx)), nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "make-copy", Method: http.MethodPost, Path: "/v1/copies", DefaultStatus: http.StatusCreated,
		Summary: "Create a point-in-time copy of the ledger", Tags: []string{"operations"},
		Description: "Available only over the Unix socket in the data directory. The copy is created in that directory and hard-links completed log segments, " +
			"so it uses little disk space. Delete it after reading it; otherwise it is deleted after 24 hours.",
	}, func(ctx context.Context, _ *route.Call, in *struct{ Body types.CopyRequest }) (*route.Body[types.Copy], error) {
		if s.Copy == nil {
			return nil, route.NotConfigured()
		}
		name, err := s.Copy(ctx, in.Body.Views)
		return route.OK(types.Copy{Folder: name}), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "create-backfill", Method: http.MethodPost, Path: "/v1/backfills", DefaultStatus: http.StatusAccepted,
		Summary: "Backfill historical payouts", Tags: []string{"operations"},
		Description: "Available only over the Unix socket in the data directory. Returns a job to poll. Copy the plan and data files " +
			"into the data directory first; they may be too large for a request body or for memory.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.Keyed
		Body types.Backfill
	},
	) (*route.Body[types.Job], error) {
		if s.Backfill == nil {
			return nil, route.NotConfigured()
		}
		return s.start(ctx, c, in.Key, jobData{What: jobBackfill, Plan: &in.Body})
	})
}
