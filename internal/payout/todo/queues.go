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
}

// unpaidQueue is the list of what customers are owed. The queue underpaid has only its rests.
const unpaidQueue = "unpaid"

// Paging is a page without its rows.
type Paging = projections.Page[struct{}]

// Queue lists one kind of task across all merchants, newest first. Of the caller, it needs only May.
func (s *Lister) Queue(ctx context.Context, c Caller, kind Kind, o projections.PageOptions) (types.Queue, Paging, error) {
	list := s.payoutQueue
	switch kind {
	case Break:
		list = s.breakQueue
	case unpaidQueue, domain.DisputeUnderpaid:
		list = s.debtQueue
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
	queue := types.Queue{Tasks: []types.QueuedTask{}}
	page, err := records.Find(ctx, s.Views, q.filter, o)
	if err != nil {
		return queue, Paging{}, err
	}
	debts, err := s.Owed.Debts(ctx, page.Rows)
	for i := 0; err == nil && i < len(page.Rows); i++ {
		r := &page.Rows[i]
		task := taskOf(kind, r)
		task.Yours = caller.May(q.operation)
		if kind == Dispute {
			err = s.describeDisputeTask(ctx, caller, r, &task)
		} else {
			task.Unpaid = debts[r.Payout].Due > 0
		}
		queue.Tasks = append(queue.Tasks, types.QueuedTask{Merchant: r.Merchant, Task: task})
	}
	return queue, Paging{Next: page.Next, AsOf: page.AsOf}, err
}

func (s *Lister) debtQueue(ctx context.Context, caller *tasks, kind Kind, o projections.PageOptions) (types.Queue, Paging, error) {
	queue := types.Queue{Tasks: []types.QueuedTask{}}
	list, err := s.Owed.Read(ctx, "")
	if err != nil {
		return queue, Paging{}, err
	}
	var filter records.Filter
	list.Narrow(&filter)
	if kind != unpaidQueue {
		filter = records.Filter{Only: &records.Selection{Positions: filter.Rests}}
	}
	page, err := records.Find(ctx, s.Views, filter, o)
	if err != nil {
		return queue, Paging{}, err
	}
	debts, err := s.Owed.Debts(ctx, page.Rows)
	yours := caller.May("close-unpaid-payouts")
	for i := 0; err == nil && i < len(page.Rows); i++ {
		r, debt := &page.Rows[i], debts[page.Rows[i].Payout]
		if kind == unpaidQueue && debt.Due > 0 {
			var task types.Task
			task, err = s.unpaidTask(ctx, r)
			task.Yours, task.Due = yours, dueInstead(debt.Due, domain.Money{Minor: r.Amount, Currency: domain.Currency(r.Currency)})
			queue.Tasks = append(queue.Tasks, types.QueuedTask{Merchant: r.Merchant, Task: task})
		}
		if debt.Rest != nil {
			queue.Tasks = append(queue.Tasks, types.QueuedTask{Merchant: r.Merchant, Task: caller.restTask(debt.Rest, r, yours)})
		}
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
