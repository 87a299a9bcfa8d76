package payouts

import (
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
)

func (s *Handlers) reviewRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "review-payouts", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts:review",
		Summary: "Mark payouts as reviewed", Tags: []string{"payouts"}, Errors: route.CommandErrors,
		Description: "Payouts that skipped approval under the policy's payee_review_max, or that repeat an amount on their order, are tasks of the kind review until the owner marks them. A task of the kind refund is dismissed in the same way.",
	}, route.Command(s.Commands, func(_ context.Context, _ *route.Call, b *types.PayoutReview) (domain.Command, error) {
		review := domain.ReviewPayouts{Payouts: payoutNumbers(b.Payouts)}
		if b.Refund == nil {
			return review, nil
		}
		refunded, err := route.ParseMoney("refund.refunded", b.Refund.Refunded)
		review.Refund = &domain.RefundReviewed{OrderNo: b.Refund.OrderNo, Refunded: refunded}
		return review, err
	}))
	route.Add(s.router, huma.Operation{
		OperationID: "inform-customer", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts/{payout}/informed",
		Summary: "Note that the customer was told of a payout", Tags: []string{"payouts"}, Errors: route.CommandErrors,
		Description: "Ends the requester's task about a payout that was approved or lowered, and is paid. It sends nothing to the customer.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfPayout
		route.Keyed
	},
	) (*route.Written[types.Changed], error) {
		return s.Change(ctx, c, in.Key, domain.InformCustomer{Payout: strings.ToUpper(in.Payout)})
	})
}
