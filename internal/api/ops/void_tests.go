package ops

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
)

func (s *Handlers) voidRoute() {
	route.Add(s.router, huma.Operation{
		OperationID: "void-tests", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts:void-tests", Tags: []string{"operations"},
		Summary: "Void the tests of a merchant that is live already", Errors: route.CommandErrors,
		Description: "Going live voids a merchant's tests, but earlier releases kept them. Real and imported payouts stay. A call that failed halfway can be repeated.",
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.VoidedTests], error) {
		if s.VoidTests == nil {
			return nil, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server cannot void tests", "")
		}
		if err := s.View(ctx, c, func(*domain.Merchant) {}); err != nil {
			return nil, err
		}
		n, err := s.VoidTests(ctx, c.Request("", nil))
		return route.OK(types.VoidedTests{Voided: n}), err
	})
}
