package api

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
)

// PageInput is the request for a list that nothing is chosen from.
type PageInput struct {
	OfMerchant
	Paged
}

// OrdersInput chooses orders.
type OrdersInput struct {
	PageInput
	Order      string `query:"order_no" maxLength:"128"`
	Over       bool   `query:"over" doc:"Return only orders whose refunds and payouts exceed what the customer paid"`
	Suspicious bool   `query:"suspicious" doc:"Return only orders with a suspected duplicate of a refund and a payout"`
}

func (in *PageInput) fresh() Fresh { return in.Fresh }

// listed is the handler of a list: find reads a page of a view, tell makes of a row what the
// API shows, and body puts the rows together.
func listed[In, R, T, B any](
	s *Server, view string, find func(context.Context, *call, *In) (projections.Page[R], error), tell func(*R) T, body func(types.Paging, []T) B,
) func(context.Context, *call, *In) (*read[B], error) {
	return func(ctx context.Context, c *call, in *In) (*read[B], error) {
		if err := s.wait(ctx, any(in).(interface{ fresh() Fresh }).fresh(), view); err != nil {
			return nil, err
		}
		page, err := find(ctx, c, in)
		if err != nil {
			return nil, err
		}
		all := make([]T, len(page.Rows))
		for i := range page.Rows {
			all[i] = tell(&page.Rows[i])
		}
		return &read[B]{Position: int64(page.AsOf), Body: body(paging(page), all)}, nil
	}
}

func costOf(o *exposure.Order) types.OrderCost {
	of := func(minor int64) types.Money { return money(minor, o.Currency) }
	out := types.OrderCost{
		Merchant: o.Merchant, OrderNo: o.OrderNo, Refunded: of(o.Refunded()), Compensated: of(o.Compensated), Payouts: o.Payouts, Warnings: o.Suspicions,
		ChangedAt: instant(o.ChangedAt), Position: o.Position,
	}
	if left, known := o.Remaining(); known {
		paid, remaining := of(o.Paid), types.Sum(of(left))
		out.Paid, out.Remaining = &paid, &remaining
	}
	return out
}
