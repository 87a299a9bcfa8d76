package todo

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

const (
	// approvalsSearched bounds the search by the time of the request, which has an index.
	approvalsSearched = 14 * 24 * time.Hour
	approvalsListed   = 20
)

// tasksOfDismissed tells an agent which of the complaints that they passed on were dismissed lately, with the
// reason for the customer.
func (s *Lister) tasksOfDismissed(ctx context.Context, t *tasks) error {
	page, err := records.FindDisputes(ctx, s.Views, records.DisputeFilter{Merchant: t.Merchant}, projections.PageOptions{Limit: tasksShown})
	if err != nil {
		return err
	}
	var dismissed []types.Task
	var numbers []string
	seen := map[string]bool{} // a payout's newest case counts
	for _, d := range page.Rows {
		lately := d.Outcome == domain.DisputeDismissed && t.now.Sub(d.ResolvedAt.Time()) < decisionShown
		if lately && !seen[d.Payout] && slices.Contains(t.requesters, d.OpenedBy) {
			numbers = append(numbers, d.Payout)
			dismissed = append(dismissed, types.Task{
				Kind: Dismissed, PayoutNo: d.Payout, OrderNo: d.OrderNo, Detail: d.Reason,
				Money: money(d.Amount, d.Currency), Since: instant(d.ResolvedAt),
			})
		}
		seen[d.Payout] = true
	}
	byNumber, err := s.recordsOf(ctx, t.Merchant, numbers)
	for _, task := range dismissed {
		if r := byNumber[task.PayoutNo]; r == nil || r.Voided == 0 {
			t.all = append(t.all, task)
		}
	}
	return err
}

// tasksOfApproved tells an agent which of their payouts were approved lately, so that they can tell the
// customer. A payout that waits for something else, or has not reached its customer, has that task instead.
func (s *Lister) tasksOfApproved(ctx context.Context, t *tasks) error {
	filter := records.Filter{Merchant: t.Merchant, Requesters: t.requesters, From: t.now.Add(-approvalsSearched), ApprovedFrom: t.now.Add(-decisionShown)}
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
			task := taskOf(Approved, r)
			task.Since = instant(r.ApprovedAt)
			t.all = append(t.all, task)
		}
	}
	return err
}
