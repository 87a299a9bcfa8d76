package ops

import (
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// railRoutes are what pays, as the platform looks at it.
func (s *Handlers) railRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "list-rails", Method: http.MethodGet, Path: "/v1/rails",
		Summary: "List payment rails and their backlogs", Tags: []string{"rails"},
	}, func(ctx context.Context, _ *route.Call, in *struct {
		Book bool `query:"book" doc:"Also total each rail's own records. Takes longer as the number of payments grows"`
	},
	) (*route.Body[types.Rails], error) {
		body := types.Rails{Rails: []types.Rail{}}
		if s.Rails == nil {
			return route.OK(body), nil
		}
		all, err := s.Rails(ctx, in.Book)
		body.Rails = append(body.Rails, all...)
		return route.OK(body), err
	})
	try := huma.Operation{
		OperationID: "test-rails", Method: http.MethodPost, Path: "/v1/rails:test",
		Summary: "Test the keys, clock, permissions and balance of live rails without paying", Tags: []string{"rails"},
	}
	route.Add(s.router, try, func(ctx context.Context, _ *route.Call, in *struct {
		Rail string `query:"rail" maxLength:"64" doc:"Test only this rail"`
	},
	) (*route.Body[types.RailTrials], error) {
		body := types.RailTrials{Trials: []types.RailTrial{}}
		if s.TryRails == nil {
			return route.OK(body), nil
		}
		all, err := s.TryRails(ctx, in.Rail)
		body.Trials = append(body.Trials, all...)
		return route.OK(body), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "cancel-at-rail", Method: http.MethodPost, Path: "/v1/rails/payments/{payout}:cancel", DefaultStatus: http.StatusNoContent,
		Summary: "Cancel a payment that the customer has not confirmed", Tags: []string{"rails"},
		Description: "Once the rail confirms the cancellation, the payout fails and its hold is released. If the customer confirmed first, the payout is paid.",
	}, func(ctx context.Context, _ *route.Call, in *OfPayment) (*struct{}, error) {
		no := strings.ToUpper(in.Payout)
		err := errors.New("payout " + no + " is not awaiting customer confirmation at any rail")
		if s.CancelAtRail != nil {
			err = s.CancelAtRail(ctx, no)
		}
		if err != nil {
			return nil, route.BadRequest("path.payout", err.Error())
		}
		return nil, nil
	})
	s.demoRailRoutes()
}

// OfPayment names a payout at a rail.
type OfPayment struct {
	Payout string `path:"payout" maxLength:"64" example:"P2V7K9M4X1QRT8WY6ZJ3N"`
}

// demoRailRoutes tell the demo rail what to do with payments to come, to see what the ledger
// makes of it.
func (s *Handlers) demoRailRoutes() {
	const path = "/v1/rails/sandbox"
	op := func(id, method, below, summary string, status int) huma.Operation {
		return huma.Operation{OperationID: id, Method: method, Path: path + below, Summary: summary, Tags: []string{"rails"}, DefaultStatus: status}
	}
	route.Add(s.router, op("list-rail-faults", http.MethodGet, "/faults", "List the sandbox rail's pending faults", 0),
		func(ctx context.Context, _ *route.Call, _ *struct{}) (*route.Body[types.RailFaults], error) {
			rail, err := s.demoRail()
			if err != nil {
				return nil, err
			}
			faults, err := rail.ListFaults(ctx)
			return route.OK(faults), err
		})
	route.Add(s.router, op("order-rail-fault", http.MethodPost, "/faults", "Inject a fault into matching sandbox payments", http.StatusCreated),
		func(ctx context.Context, _ *route.Call, in *struct{ Body types.RailFault }) (*route.Body[types.RailFault], error) {
			rail, err := s.demoRail()
			if err != nil {
				return nil, err
			}
			in.Body.Times = max(in.Body.Times, 1)
			kept, err := rail.Order(ctx, in.Body)
			if errors.Is(err, pgsql.ErrUnreachable) || errors.Is(err, pgsql.ErrUnsure) {
				return nil, err
			}
			if err != nil {
				return nil, route.BadRequest("body", err.Error())
			}
			return route.OK(kept), nil
		})
	route.Add(s.router, op("clear-rail-faults", http.MethodDelete, "/faults", "Clear the sandbox rail's faults and resume its responses", http.StatusNoContent),
		func(ctx context.Context, _ *route.Call, _ *struct{}) (*struct{}, error) {
			rail, err := s.demoRail()
			if err != nil {
				return nil, err
			}
			return nil, rail.Clear(ctx)
		})
	route.Add(s.router, op("settle-at-rail", http.MethodPost, "/payments/{payout}:settle", "Settle a held or unresponsive sandbox payment", http.StatusNoContent),
		func(ctx context.Context, _ *route.Call, in *struct {
			OfPayment
			Body types.RailSettled
		},
		) (*struct{}, error) {
			rail, err := s.demoRail()
			if err != nil {
				return nil, err
			}
			no := strings.ToUpper(in.Payout)
			known, err := rail.Settle(ctx, no, in.Body.Paid)
			if err == nil && !known {
				err = route.NotFound("payment " + no + " is not held or unresponsive at the sandbox rail")
			}
			return nil, err
		})
}

func (s *Handlers) demoRail() (demoRail, error) {
	if s.DemoRail == nil {
		return nil, route.NotFound("this server has no sandbox rail")
	}
	return s.DemoRail, nil
}
