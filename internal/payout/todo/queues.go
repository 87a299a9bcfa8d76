package todo

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// payoutQueues select the payouts of each kind of task, and name the operation that completes it.
var payoutQueues = map[string]struct {
	filter    records.Filter
	operation string
}{
	Approval: {records.Filter{Statuses: []string{string(domain.AwaitingApproval)}}, "approve-payout"},
	Unknown:  {records.Filter{Statuses: []string{string(domain.Unknown)}}, "resolve-payout"},
	Dispute:  {records.Filter{Disputed: true}, "resolve-dispute"},
	"unpaid": {records.Filter{Unpaid: true}, "close-unpaid-payouts"},
}

// Paging is a page without its rows.
type Paging = projections.Page[struct{}]

// Queue lists one kind of task across all merchants, newest first. Of the caller, it needs only May.
func (s *Lister) Queue(ctx context.Context, c Caller, kind Kind, o projections.PageOptions) (types.Queue, Paging, error) {
	list := s.payoutQueue
	switch kind {
	case Break:
		list = s.breakQueue
	case domain.DisputeUnderpaid:
		list = s.restQueue
	}
	queue, paging, err := list(ctx, &tasks{Caller: c}, kind, o)
	for i := 0; err == nil && i < len(queue.Tasks); i++ {
		t := &queue.Tasks[i]
		err = s.Ledger.View(ctx, t.Merchant, func(m *domain.Merchant) {
			t.MerchantName, t.ServiceClosed = m.Profile.Name, m.Service == domain.ServiceIsClosed
			if kind == Approval && m.Payouts[t.PayoutNo] != nil {
				t.Until = workflow.OptionalTime(m.Payouts[t.PayoutNo].Deadline)
			}
		})
	}
	return queue, paging, err
}

func (s *Lister) payoutQueue(ctx context.Context, caller *tasks, kind Kind, o projections.PageOptions) (types.Queue, Paging, error) {
	q := payoutQueues[kind]
	q.filter.Now = s.Clock.Now()
	page, err := records.Find(ctx, s.Views, q.filter, o)
	queue := types.Queue{Tasks: []types.QueuedTask{}}
	for i := 0; err == nil && i < len(page.Rows); i++ {
		r := &page.Rows[i]
		task := taskOf(kind, r)
		if kind == "unpaid" {
			task, err = s.unpaidTask(ctx, r)
		}
		task.Yours = caller.May(q.operation)
		if kind == Dispute {
			err = s.describeDisputeTask(ctx, caller, r, &task)
		} else {
			task.Unpaid = r.UnpaidSince(q.filter.Now) != 0
		}
		queue.Tasks = append(queue.Tasks, types.QueuedTask{Merchant: r.Merchant, Task: task})
	}
	return queue, Paging{Next: page.Next, AsOf: page.AsOf}, err
}

// restQueue lists the upheld cases whose rest is still owed. No payout stands for that debt yet, so the
// queue unpaid lacks it.
func (s *Lister) restQueue(ctx context.Context, caller *tasks, _ Kind, o projections.PageOptions) (types.Queue, Paging, error) {
	page, err := records.FindDisputes(ctx, s.Views, records.DisputeFilter{State: records.DisputeUnsettled}, o)
	queue := types.Queue{Tasks: []types.QueuedTask{}}
	for i := 0; err == nil && i < len(page.Rows); i++ {
		d := &page.Rows[i]
		if d.RestOwed == 0 {
			continue
		}
		var rest projections.Null
		rest, err = s.restOf(ctx, d)
		queue.Tasks = append(queue.Tasks, types.QueuedTask{Merchant: d.Merchant, Task: caller.unsettledTask(d, domain.DisputeUnderpaid, rest)})
	}
	return queue, Paging{Next: page.Next, AsOf: page.AsOf}, err
}

func (s *Lister) breakQueue(ctx context.Context, caller *tasks, kind Kind, o projections.PageOptions) (types.Queue, Paging, error) {
	page, err := wallet.OpenBreaks(ctx, s.Views, o)
	queue := types.Queue{Tasks: []types.QueuedTask{}}
	if err != nil {
		return queue, Paging{Next: page.Next, AsOf: page.AsOf}, err
	}
	var numbers []string
	for _, b := range page.Rows {
		numbers = append(numbers, b.Payout)
	}
	byNumber, err := s.recordsOf(ctx, "", numbers)
	for _, b := range page.Rows {
		task := types.Task{
			Kind: kind, Yours: caller.May("close-break"), ID: b.ID, PayoutNo: b.Payout, OtherPayout: b.Other, Detail: b.Kind, Since: instant(b.OpenedAt),
		}
		if r := byNumber[b.Payout]; r != nil {
			task.Status = r.Status
		}
		task.Money = optionalMoney(projections.Null{V: b.Amount, Valid: b.Currency != ""}, b.Currency)
		queue.Tasks = append(queue.Tasks, types.QueuedTask{Merchant: b.Merchant, Task: task})
	}
	return queue, Paging{Next: page.Next, AsOf: page.AsOf}, err
}
