package orders

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/ledger"
)

// refundRoutes report and correct the refunds of an order.
func (s *Handlers) refundRoutes(path string) {
	route.Add(s.router, huma.Operation{
		OperationID: "observe-refund", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusCreated,
		Summary: "Record a refund on an order", Tags: []string{"orders"}, Errors: route.CommandErrors,
		Description: "Refunds are made outside the ledger and ignore payouts. The response warns if this refund and a payout may compensate for the same problem, " +
			"if the order is unknown, or if its refunds exceed its total.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		OfOrder
		route.Keyed
		DryRun bool `query:"dry_run" doc:"Return warnings without recording anything. Use before issuing the refund"`
		Body   types.Refund
	},
	) (*route.Written[types.Changed], error) {
		m, err := route.ParseMoney("money", in.Body.Money)
		if err != nil {
			return nil, err
		}
		in.Order, err = s.Purchases.RefundedOrder(ctx, c.Merchant, in.Order, in.Body.Reference)
		if err != nil {
			return nil, err
		}
		decide := s.Do
		if in.DryRun {
			decide = s.DryRun
		}
		receipt, err := decide(ctx, c, in.Key, domain.ObserveRefund{OrderNo: in.Order, Money: m, Reference: in.Body.Reference})
		if err != nil {
			return nil, err
		}
		if !in.DryRun {
			s.Purchases.WarnOfRefund(ctx, c.OrderSupplier(), in.Order)
		}
		var unrecorded int64
		if in.DryRun && !receipt.Repeated && len(receipt.Events) > 0 {
			unrecorded = m.Minor
		}
		return s.refundResponse(ctx, c, http.StatusCreated, receipt, in.Order, unrecorded)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "correct-refund", Method: http.MethodPost, Path: path + ":correct",
		Summary: "Correct or reverse a recorded refund", Tags: []string{"orders"}, Errors: route.CommandErrors,
		Description: "Sets the amount of the refund with this reference; zero reverses it. The original report stays in the log.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		OfOrder
		route.Keyed
		Body types.RefundCorrection
	},
	) (*route.Written[types.Changed], error) {
		m, err := route.ParseMoney("money", in.Body.Money)
		if err != nil {
			return nil, err
		}
		in.Order, err = s.Purchases.RefundedOrder(ctx, c.Merchant, in.Order, in.Body.Reference)
		if err != nil {
			return nil, err
		}
		receipt, err := s.Do(ctx, c, in.Key, domain.CorrectRefund{OrderNo: in.Order, Money: m, Reference: in.Body.Reference})
		if err != nil {
			return nil, err
		}
		return s.refundResponse(ctx, c, http.StatusOK, receipt, in.Order, 0)
	})
}

// refundResponse adds warnings that depend on the order's facts, which the ledger does not
// have. unrecorded is the amount of a dry run. After an error here, a retry is safe.
func (s *Handlers) refundResponse(ctx context.Context, c *route.Call, status int, receipt ledger.Receipt, order string, unrecorded int64) (*route.Written[types.Changed], error) {
	facts, err := s.Purchases.OfPayout(ctx, c.Merchant, order)
	if err != nil {
		return nil, err
	}
	cost, err := s.Purchases.Cost(ctx, c.Merchant, order, facts)
	if err != nil {
		return nil, err
	}
	body := route.Changed(receipt)
	switch refunded := cost.Recorded + unrecorded; {
	case refunded == 0:
	case facts == nil && cost.Paid == 0:
		body.Warnings = []string{types.WarningRefundOrderUnknown}
	case refunded > cost.Paid:
		body.Warnings = []string{types.WarningRefundExceedsTotal}
	}
	return route.Respond(status, receipt, body), nil
}
