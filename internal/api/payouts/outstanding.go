package payouts

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/projections/records"
)

func (s *Handlers) outstandingRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-outstanding", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/outstanding",
		Summary: "Add up open payouts, unpaid customers and open cases", Tags: []string{"payouts"},
		Description: "Check it before a merchant leaves. list-tasks names each item.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfMerchant
		query.Fresh
	},
	) (*route.Body[types.Outstanding], error) {
		left, err := s.outstanding(ctx, c, in.Fresh)
		return route.OK(left), err
	})
}

func (s *Handlers) outstanding(ctx context.Context, c *route.Call, fresh query.Fresh) (types.Outstanding, error) {
	if err := s.Wait(ctx, fresh, records.Name); err != nil {
		return types.Outstanding{}, err
	}
	return s.ToDo.Outstanding(ctx, c.Merchant)
}

// WarnOfOutstanding adds what is outstanding to the response of a command with which a merchant leaves.
// The command has been recorded, so a failure to add it up is a warning without figures.
func (s *Handlers) WarnOfOutstanding(ctx context.Context, c *route.Call, body *types.Changed) {
	left, err := s.outstanding(ctx, c, query.Fresh{})
	switch {
	case err != nil:
		s.Log.WarnContext(ctx, "api: cannot add up outstanding work", "request_id", c.RequestID, "error", route.SafeDetail(err.Error()))
	case !left.Any():
		return
	default:
		body.Outstanding = &left
	}
	body.Warnings = append(body.Warnings, types.WarningWorkOutstanding)
}
