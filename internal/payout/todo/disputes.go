package todo

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// tasksOfDisputes adds the open disputes.
func (s *Lister) tasksOfDisputes(ctx context.Context, t *tasks) error {
	page, err := records.Find(ctx, s.Views, records.Filter{Merchant: t.Merchant, Disputed: true}, projections.PageOptions{Limit: tasksShown})
	for i := 0; err == nil && i < len(page.Rows); i++ {
		task := taskOf(Dispute, &page.Rows[i])
		task.Detail = page.Rows[i].FailureCode
		err = s.describeDisputeTask(ctx, t, &page.Rows[i], &task)
		t.takeOverResend(&task)
		task.ExpiredResend = t.expired[task.PayoutNo]
		t.all = append(t.all, task)
	}
	return err
}

// takeOverResend lets a dispute about a payment's arrival stand for the approval of its resend. Approving that
// without the dispute's evidence may pay twice.
func (t *tasks) takeOverResend(dispute *types.Task) {
	if !isAboutArrival(dispute.DisputeKind) || dispute.Status != string(domain.Paid) {
		return
	}
	i := slices.IndexFunc(t.all, func(task types.Task) bool {
		return task.Kind == Approval && task.PayoutNo == t.resends[dispute.PayoutNo]
	})
	if i >= 0 {
		dispute.Resend, dispute.ResendMoney = t.all[i].PayoutNo, t.all[i].Money
		t.all = slices.Delete(t.all, i, i+1)
	}
}

func isAboutArrival(kind string) bool {
	return kind == domain.DisputeNotReceived || kind == domain.DisputeWrongPayee
}

// describeDisputeTask completes the task of a payout's open dispute.
func (s *Lister) describeDisputeTask(ctx context.Context, caller *tasks, r *records.Record, task *types.Task) error {
	d, err := records.ShowDispute(ctx, s.Views, r.Merchant, r.Dispute)
	task.ID, task.Until, task.OpenedBy, task.Yours = d.ID, instant(d.AnswerBy), d.OpenedBy, caller.May("reply-to-dispute")
	task.Since, task.DisputeKind, task.Complaint = instant(d.OpenedAt), d.Kind, redact.Evident(d.Why, d.OrderNo)
	return err
}

// tasksOfUnsettled adds the cases whose follow-up payout came back, until that is replaced or closed. The debt is that
// payout's own task.
func (s *Lister) tasksOfUnsettled(ctx context.Context, t *tasks) error {
	page, err := records.FindDisputes(ctx, s.Views, records.DisputeFilter{Merchant: t.Merchant, State: records.DisputeUnsettled}, projections.PageOptions{Limit: tasksShown})
	if err != nil {
		return err
	}
	cases := slices.DeleteFunc(page.Rows, func(d records.Dispute) bool { return d.RestOwed == 1 })
	var numbers []string
	for _, d := range cases {
		numbers = append(numbers, d.FollowUp)
	}
	followUps, err := s.recordsOf(ctx, t.Merchant, numbers)
	for _, d := range cases {
		if r := followUps[d.FollowUp]; r != nil && r.UnpaidAt != 0 {
			t.all = append(t.all, types.Task{
				Kind: Dispute, ID: d.ID, Detail: records.DisputeUnsettled, Yours: t.May("open-dispute"), PayoutNo: d.Payout, OrderNo: d.OrderNo,
				Money: optionalMoney(d.FollowUpAmount, d.Currency), OpenedBy: d.OpenedBy, Since: instant(d.ResolvedAt),
			})
		}
	}
	return err
}
