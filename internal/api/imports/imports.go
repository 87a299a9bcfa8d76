// Package imports has the routes that a scheduled import of orders needs besides put-orders.
package imports

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/orders"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	Clock  clock.Clock
	Orders *orders.File // nil if they are not stored here
}

// maxDigestsBytes fits the most orders, with the longest numbers and digests.
const maxDigestsBytes = 2 << 20

// Register adds the routes.
func Register(router *route.Router, d Deps) {
	route.Add(router, huma.Operation{
		OperationID: "put-order-schedule", Method: http.MethodPut, Path: "/v1/merchants/{merchant}/order-schedule", DefaultStatus: http.StatusNoContent,
		Summary: "Report that orders are up to date, and when the next update is due", Tags: []string{"orders"},
		Description: "Call this after each complete run of a scheduled import. If the next call is overdue, Health reports that imports have stopped. " +
			"It adds nothing to the event log.",
	}, d.putSchedule)
	route.Add(router, huma.Operation{
		OperationID: "compare-orders", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/orders:compare", MaxBodyBytes: maxDigestsBytes,
		Summary: "Find the orders that need to be sent again", Tags: []string{"orders"},
		Description: "Compares digests with those that put-orders stored. An order loses its digest with any other update and with its customer's erasure, " +
			"and one with a refund has none. Nothing is changed.",
	}, d.compare)
}

func (d Deps) compare(ctx context.Context, c *route.Call, in *route.BodyInput[types.OrderDigests]) (*route.Body[types.ChangedOrders], error) {
	numbers := in.Body.OrderNos
	if len(in.Body.Digests) != len(numbers) {
		return nil, route.BadRequest("body.digests", "must have one digest for each order number")
	}
	if d.Orders == nil {
		return route.OK(types.ChangedOrders{Changed: numbers}), nil
	}
	stored, err := d.Orders.Digests(ctx, c.Merchant, numbers)
	if err != nil {
		return nil, err
	}
	out := types.ChangedOrders{Changed: []string{}}
	for i, no := range numbers {
		if stored[i] == "" || stored[i] != in.Body.Digests[i] {
			out.Changed = append(out.Changed, no)
		}
	}
	return route.OK(out), nil
}

func (d Deps) putSchedule(ctx context.Context, c *route.Call, in *route.BodyInput[types.OrderSchedule]) (*struct{}, error) {
	if d.Orders == nil {
		return nil, route.NotConfigured()
	}
	return nil, d.Orders.ExpectImport(ctx, c.Merchant, d.Clock.Now(), time.Duration(in.Body.NextWithin)*time.Second)
}
