package todo

import (
	"cmp"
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

// disputedBefore returns the paid payout that an expired one was to resend, while its arrival is disputed.
// Until that is answered, nobody knows that the customer is unpaid. Otherwise it returns "".
func (s *Lister) disputedBefore(ctx context.Context, r *records.Record) (string, error) {
	if r.Status != string(domain.Expired) {
		return "", nil
	}
	filter := records.Filter{Merchant: r.Merchant, Disputed: true, Statuses: []string{string(domain.Paid)}}
	err := s.Ledger.ViewPayouts(ctx, r.Merchant, []string{r.Payout}, func(m *domain.Merchant) {
		if p := m.Payouts[r.Payout]; p != nil {
			filter.Payouts = slices.Clone(domain.Each(p.Promise))
		}
	})
	if err != nil || len(filter.Payouts) == 0 {
		return "", err
	}
	page, err := records.Find(ctx, s.Views, filter, projections.PageOptions{Limit: tasksShown})
	for _, paid := range page.Rows {
		d, err := records.ShowDispute(ctx, s.Views, paid.Merchant, paid.Dispute)
		if err != nil || isAboutArrival(d.Kind) {
			return paid.Payout, err
		}
	}
	return "", err
}

// describeDisputeTask completes the task of a payout's open dispute.
func (s *Lister) describeDisputeTask(ctx context.Context, caller *tasks, r *records.Record, task *types.Task) error {
	d, err := records.ShowDispute(ctx, s.Views, r.Merchant, r.Dispute)
	task.ID, task.Until, task.OpenedBy, task.Yours = d.ID, instant(d.AnswerBy), d.OpenedBy, caller.May("reply-to-dispute")
	task.Since, task.DisputeKind, task.Complaint = instant(d.OpenedAt), d.Kind, redact.Evident(d.Why, d.OrderNo)
	return err
}

func (s *Lister) tasksOfUnsettled(ctx context.Context, t *tasks) error {
	return s.eachUnsettled(ctx, t.Merchant, func(d *records.Dispute, detail string, owed projections.Null) {
		t.all = append(t.all, t.unsettledTask(d, detail, owed))
	})
}

func (t *tasks) unsettledTask(d *records.Dispute, detail string, owed projections.Null) types.Task {
	return types.Task{
		Kind: Dispute, ID: d.ID, Detail: detail, Yours: t.May("open-dispute"), PayoutNo: d.Payout, OrderNo: d.OrderNo,
		Money: optionalMoney(owed, d.Currency), OpenedBy: d.OpenedBy, Since: instant(d.ResolvedAt),
	}
}

// restOf is what an underpaid case still owes. It is absent if the case names no amount.
func (s *Lister) restOf(ctx context.Context, d *records.Dispute) (projections.Null, error) {
	missing, err := s.MissingOf(ctx, d.Merchant, d.Payout)
	return projections.Null{V: missing.Minor, Valid: d.Claimed.Valid}, err
}

// eachUnsettled visits the cases whose follow-up payout came back, until that is replaced or closed, and
// those whose rest is still owed.
func (s *Lister) eachUnsettled(ctx context.Context, merchant string, visit func(d *records.Dispute, detail string, owed projections.Null)) error {
	page, err := records.FindDisputes(ctx, s.Views, records.DisputeFilter{Merchant: merchant, State: records.DisputeUnsettled}, projections.PageOptions{Limit: tasksShown})
	if err != nil || len(page.Rows) == 0 {
		return err
	}
	followUps, owed := records.Filter{Merchant: merchant}, map[string]bool{}
	for _, d := range page.Rows {
		followUps.Payouts = append(followUps.Payouts, cmp.Or(d.FollowUp, d.Payout))
	}
	_, err = records.Each(ctx, s.Views, followUps, func(r records.Record) error {
		owed[r.Payout] = r.UnpaidAt != 0
		return nil
	})
	if err != nil {
		return err
	}
	for _, d := range page.Rows {
		detail, amount := records.DisputeUnsettled, d.FollowUpAmount
		if d.RestOwed == 1 {
			detail = domain.DisputeUnderpaid
			if amount, err = s.restOf(ctx, &d); err != nil {
				return err
			}
		} else if !owed[d.FollowUp] {
			continue
		}
		visit(&d, detail, amount)
	}
	return nil
}
