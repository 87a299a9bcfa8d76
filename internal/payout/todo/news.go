package todo

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// approvalsSearched bounds the search by the time of the request, which has an index.
const approvalsSearched = 14 * 24 * time.Hour

// tasksOfRulings tells an agent how the complaints that they passed on have ended lately, with the reason for
// the customer. An upheld one is left out if another task says what follows from it.
func (s *Lister) tasksOfRulings(ctx context.Context, t *tasks) error {
	page, err := records.FindDisputes(ctx, s.Views, records.DisputeFilter{Merchant: t.Merchant}, projections.PageOptions{Limit: tasksShown})
	if err != nil {
		return err
	}
	var rulings []types.Task
	var numbers []string
	seen := map[string]bool{} // a payout's newest case counts
	for _, d := range page.Rows {
		lately := t.now.Sub(d.ResolvedAt.Time()) < decisionShown
		if lately && !seen[d.Payout] && slices.Contains(t.requesters, d.OpenedBy) {
			numbers = append(numbers, d.Payout)
			rulings = append(rulings, types.Task{
				Kind: d.Outcome, PayoutNo: d.Payout, OrderNo: d.OrderNo, Detail: d.Reason,
				Money: money(d.Amount, d.Currency), Since: instant(d.ResolvedAt),
			})
		}
		seen[d.Payout] = true
	}
	byNumber, err := s.recordsOf(ctx, t.Merchant, numbers)
	if err != nil {
		return err
	}
	resends, err := s.replacementsOf(ctx, t.Merchant, byNumber)
	listed := t.listedPayouts()
	for _, task := range rulings {
		r := cmp.Or(byNumber[task.PayoutNo], &records.Record{})
		resend := cmp.Or(resends[r.ReplacedBy], &records.Record{})
		followed := listed[task.PayoutNo] || slices.Contains(t.requesters, resend.RequestedBy)
		if r.Voided == 0 && (task.Kind == Dismissed || !followed) {
			t.all = append(t.all, task)
		}
		if task.Kind == Dismissed { // it explains the rejection of the resend too
			t.all = slices.DeleteFunc(t.all, func(other types.Task) bool {
				return other.Kind == Rejected && other.PayoutNo == resend.Payout && !other.Unpaid && other.LoweredTo == nil
			})
		}
	}
	return err
}

// replacementsOf returns the records that replace those given, by their own numbers.
func (s *Lister) replacementsOf(ctx context.Context, merchant string, replaced map[string]*records.Record) (map[string]*records.Record, error) {
	var numbers []string
	for _, r := range replaced {
		if r.ReplacedBy != "" {
			numbers = append(numbers, r.ReplacedBy)
		}
	}
	return s.recordsOf(ctx, merchant, numbers)
}

// endsGoodNews are the events after which the customer knows of a payout, or its case has the news.
var endsGoodNews = eventtypes.Of(domain.CustomerInformed{}, domain.DisputeOpened{})

// isOldNews reports whether staff need no longer tell the customer of a payout. What to say about a
// double payment is for the owner to decide.
func (s *Lister) isOldNews(ctx context.Context, t *tasks, r *records.Record) (bool, error) {
	if t.shop.paidTwice[r.Payout] {
		return true, nil
	}
	story, err := records.Show(ctx, s.Views, r.Merchant, r.Payout)
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(story.Steps, func(step records.Step) bool { return slices.Contains(endsGoodNews, step.Type) }), nil
}

func (t *tasks) listedPayouts() map[string]bool {
	listed := map[string]bool{}
	for _, task := range t.all {
		listed[task.PayoutNo] = true
	}
	return listed
}

// tasksOfApproved tells an agent which of their payouts were approved lately, until they have told the
// customer. A payout that waits for something else, or has not reached its customer, has that task instead.
func (s *Lister) tasksOfApproved(ctx context.Context, t *tasks) error {
	filter := records.Filter{Merchant: t.Merchant, Requesters: t.requesters, From: t.now.Add(-approvalsSearched), ApprovedFrom: t.now.Add(-decisionShown)}
	page, err := records.Find(ctx, s.Views, filter, projections.PageOptions{Limit: tasksShown})
	listed := t.listedPayouts()
	for i := range page.Rows {
		r := &page.Rows[i]
		state := domain.PayoutState(r.Status)
		goingOut := state == domain.Authorized || state == domain.Submitted || state == domain.Paid
		if !goingOut || listed[r.Payout] {
			continue
		}
		done, err := s.isOldNews(ctx, t, r)
		if err != nil {
			return err
		}
		if !done {
			task := taskOf(Approved, r)
			task.Since = instant(r.ApprovedAt)
			t.all = append(t.all, task)
		}
	}
	return err
}
