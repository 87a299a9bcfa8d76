package payouts

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// unpaidShown limits a requester's expired and rejected payouts, each of which takes a query.
const unpaidShown = 30

func (s *Handlers) reviewRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "review-payouts", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts:review",
		Summary: "Mark payouts as reviewed", Tags: []string{"payouts"}, Errors: route.CommandErrors,
		Description: "Payouts that skipped approval under the policy's payee_review_max are tasks of the kind review until the owner marks them.",
	}, route.Command(s.Commands, func(_ context.Context, _ *route.Call, b *types.PayoutReview) (domain.Command, error) {
		all := make([]string, len(b.Payouts))
		for i, no := range b.Payouts {
			all[i] = strings.ToUpper(strings.TrimSpace(no))
		}
		return domain.ReviewPayouts{Payouts: &all}, nil
	}))
}

// taskOf is the task about a record.
func taskOf(kind string, r *records.Record) types.Task {
	amount := route.Money(r.Amount, r.Currency)
	return types.Task{Kind: kind, PayoutNo: r.Payout, OrderNo: r.OrderNo, Money: &amount, By: r.RequestedBy, Since: query.OptionalTime(r.ChangedAt)}
}

// tasksOfReviews lists the payouts that await the owner's review.
func (s *Handlers) tasksOfReviews(ctx context.Context, merchant string, t *tasks) error {
	if len(t.unreviewed) == 0 {
		return nil
	}
	slices.Sort(t.unreviewed)
	shown := t.unreviewed[:min(len(t.unreviewed), tasksShown)]
	t.unlisted = len(t.unreviewed) - len(shown)
	page, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Payouts: shown}, projections.PageOptions{Limit: tasksShown})
	for i := range page.Rows {
		task := taskOf("review", &page.Rows[i])
		task.Yours = true
		t.all = append(t.all, task)
	}
	return err
}

// tasksOfUnpaid lists the caller's payouts that expired or were rejected lately: their customers
// are still waiting.
func (s *Handlers) tasksOfUnpaid(ctx context.Context, c *route.Call, t *tasks) error {
	now := s.Clock.Now()
	page, err := records.Find(ctx, s.Views, records.Filter{
		Merchant: c.Merchant, RequestedBy: c.Actor.String(), Statuses: []string{string(domain.Expired), string(domain.Rejected)}, From: now.Add(-longestOpen),
	}, projections.PageOptions{Limit: unpaidShown})
	for i := 0; err == nil && i < len(page.Rows); i++ {
		r := &page.Rows[i]
		if r.ChangedAt.Time().Before(now.Add(-failedLately)) {
			continue
		}
		task := taskOf("rejected", r)
		if task.Detail = r.FailureWhy; r.Status == string(domain.Expired) {
			task.Kind = "expired"
			task.Detail, err = s.expiredIn(ctx, r)
		}
		if err == nil {
			err = s.addUnpaid(ctx, t, r, task)
		}
	}
	return err
}

// expiredIn is the status in which a payout expired.
func (s *Handlers) expiredIn(ctx context.Context, r *records.Record) (string, error) {
	story, err := records.Show(ctx, s.Views, r.Merchant, r.Payout)
	var details records.Details
	for _, step := range story.Steps {
		if step.Type == domain.TypeName(domain.PayoutExpired{}) {
			err = json.Unmarshal([]byte(step.Details), &details)
		}
	}
	return details.State, err
}
