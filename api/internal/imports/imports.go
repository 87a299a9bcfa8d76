// Package imports has the routes that a scheduled import of orders needs besides put-orders.
package imports

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/workflow"
)

// Deps is what the routes need. A field named like one of api.Options has its meaning.
type Deps struct {
	Clock  clock.Clock
	Orders workflow.Orders
}

// scheduleKeeper is an Orders that knows when its next update is due.
type scheduleKeeper interface {
	ExpectImport(ctx context.Context, merchant string, at time.Time, within time.Duration) error
}

// Register adds the routes.
func Register(router *route.Router, d Deps) {
	route.Add(router, huma.Operation{
		OperationID: "put-order-schedule", Method: http.MethodPut, Path: "/v1/merchants/{merchant}/order-schedule", DefaultStatus: http.StatusNoContent,
		Summary: "Report that orders are up to date, and when the next update is due", Tags: []string{"orders"},
		Description: "Call this after each complete run of a scheduled import. If the next call is overdue, Health reports that imports have stopped. " +
			"It adds nothing to the event log.",
	}, d.putSchedule)
}

func (d Deps) putSchedule(ctx context.Context, c *route.Call, in *route.BodyInput[types.OrderSchedule]) (*struct{}, error) {
	keeper, ok := d.Orders.(scheduleKeeper)
	if !ok {
		return nil, route.NotConfigured()
	}
	return nil, keeper.ExpectImport(ctx, c.Merchant, d.Clock.Now(), time.Duration(in.Body.NextWithin)*time.Second)
}
