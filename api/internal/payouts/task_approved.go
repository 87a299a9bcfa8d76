package payouts

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

const (
	// approvalsSearched bounds the search by the time of the request, which has an index.
	approvalsSearched = 14 * 24 * time.Hour
	approvalsListed   = 20
)

// tasksOfApproved tells an agent which of their payouts were approved lately, so that they can tell the
// customer. A payout that waits for something else, or has not reached its customer, has that task instead.
func (s *Handlers) tasksOfApproved(ctx context.Context, merchant string, t *tasks) error {
	filter := records.Filter{Merchant: merchant, Requesters: t.requesters, From: t.now.Add(-approvalsSearched), ApprovedFrom: t.now.Add(-decisionShown)}
	page, err := records.Find(ctx, s.Views, filter, projections.PageOptions{Limit: approvalsListed})
	listed := map[string]bool{}
	for _, task := range t.all {
		listed[task.PayoutNo] = true
	}
	for i := range page.Rows {
		r := &page.Rows[i]
		state := domain.PayoutState(r.Status)
		goingOut := state == domain.Authorized || state == domain.Submitted || state == domain.Paid
		if goingOut && !listed[r.Payout] {
			task := taskOf("approved", r)
			task.Since = query.OptionalTime(r.ApprovedAt)
			t.all = append(t.all, task)
		}
	}
	return err
}
