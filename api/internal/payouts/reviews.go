package payouts

import (
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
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
}

// taskOf is the task about a record.
func taskOf(kind string, r *records.Record) types.Task {
	amount := route.Money(r.Amount, r.Currency)
	return types.Task{Kind: kind, PayoutNo: r.Payout, OrderNo: r.OrderNo, Money: &amount, By: r.RequestedBy, Status: r.Status, Since: query.OptionalTime(r.ChangedAt)}
}

// tasksOfReviews lists the payouts that await the owner's review.
func (s *Handlers) tasksOfReviews(ctx context.Context, merchant string, t *tasks) error {
	if len(t.unreviewed) == 0 {
		return nil
	}
	t.out.Reviews = len(t.unreviewed)
	slices.Sort(t.unreviewed)
	shown := t.unreviewed[:min(len(t.unreviewed), tasksShown)]
	t.countUnlisted(len(t.unreviewed)-len(shown), true)
	page, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Payouts: shown}, projections.PageOptions{Limit: tasksShown})
	for i := range page.Rows {
		task := taskOf("review", &page.Rows[i])
		task.Yours, task.Since = true, query.OptionalTime(page.Rows[i].RequestedAt)
		if page.Rows[i].Recovered > 0 {
			task.Detail = "paid_back"
		}
		t.all = append(t.all, task)
	}
	return err
}
