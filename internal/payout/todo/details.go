package todo

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails"
)

// recentPayouts is how many of the newest payouts are searched for accounts and holders that recur.
const recentPayouts = 200

// paidOrOpen are the statuses of payouts that reached their customer, or still can.
var paidOrOpen = []string{
	string(domain.Requested), string(domain.AwaitingSMS), string(domain.AwaitingApproval), string(domain.Authorized),
	string(domain.Submitted), string(domain.Unknown), string(domain.Paid),
}

// recordsOf returns records by their numbers, of which there are at most projections.MaxPage.
func (s *Lister) recordsOf(ctx context.Context, merchant string, numbers []string) (map[string]*records.Record, error) {
	if len(numbers) == 0 {
		return nil, nil
	}
	page, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Payouts: numbers}, projections.PageOptions{Limit: len(numbers)})
	byNumber := map[string]*records.Record{}
	for i := range page.Rows {
		byNumber[page.Rows[i].Payout] = &page.Rows[i]
	}
	return byNumber, err
}

// addDetails gives each task what the table says that it needs.
func (s *Lister) addDetails(ctx context.Context, caller *tasks, all []types.Task) error {
	read := amount
	if slices.ContainsFunc(all, func(t types.Task) bool { return caller.wantsDetails(&t) }) {
		read = ^none // a task's account is compared with those of the others
	}
	var numbers []string
	for _, t := range all {
		if t.PayoutNo != "" && (t.Status == "" || needsOf(&t)&read != none) {
			numbers = append(numbers, t.PayoutNo)
		}
	}
	byNumber, err := s.recordsOf(ctx, caller.Merchant, numbers)
	if err != nil {
		return err
	}
	var described, judged, others []records.Record
	var purposes, decisions, offers []*types.Task
	judgedTasks := map[string]*types.Task{}
	for i := range all {
		t := &all[i]
		needs, r := needsOf(t), byNumber[t.PayoutNo]
		if r != nil { // else it is about no payout, or the view is behind
			t.Status = cmp.Or(t.Status, r.Status)
			if needs&amount != 0 {
				t.Money = cmp.Or(t.Money, money(r.Amount, r.Currency))
			}
		}
		if !caller.wantsDetails(t) {
			if r != nil && needs&account != 0 {
				others = append(others, *r)
			}
			continue
		}
		if needs&decision != 0 && !t.Blocked {
			decisions = append(decisions, t)
		}
		if needs&again != 0 {
			offers = append(offers, t)
		}
		if err := s.addPaidElsewhere(ctx, caller.Merchant, t); err != nil {
			return err
		}
		if r == nil {
			continue
		}
		if needs&purpose != 0 {
			purposes, described = append(purposes, t), append(described, *r)
		}
		if needs&account != 0 {
			judgedTasks[t.PayoutNo], judged = t, append(judged, *r)
		}
		if err := s.addTypedOrder(ctx, caller, t, r); err != nil {
			return err
		}
		if err := s.addEvidence(ctx, t, r, needs); err != nil {
			return err
		}
		if err := s.dropOlderRecords(ctx, caller.Merchant, t); err != nil {
			return err
		}
	}
	return errors.Join(
		s.addPurposes(ctx, purposes, described),
		s.addReviewSigns(ctx, caller.Merchant, judged, judgedTasks),
		s.countRecurrences(ctx, caller.Merchant, judged, others, judgedTasks),
		s.addBlocked(ctx, caller, decisions),
		s.addReplaceable(ctx, caller.Merchant, offers),
	)
}

// addPaidElsewhere shows beside a debt what may have settled it, and beside a review what the payout may repeat.
func (s *Lister) addPaidElsewhere(ctx context.Context, merchant string, t *types.Task) error {
	matters := t.Unpaid || t.Kind == Review || t.Kind == EmptyWallet
	if !matters || t.OrderNo == "" {
		return nil
	}
	cost, err := s.Purchases.Cost(ctx, merchant, t.OrderNo, s.StoredOrder(ctx, merchant, t.OrderNo))
	t.PaidElsewhere = domain.Several(cost.PaidElsewhere())
	return err
}

// dropOlderRecords leaves out, for a rest and for its payouts, what was paid elsewhere before the complaint.
func (s *Lister) dropOlderRecords(ctx context.Context, merchant string, t *types.Task) error {
	if t.PaidElsewhere == nil {
		return nil
	}
	disputed := []string{t.PayoutNo}
	if t.Kind != Dispute {
		err := s.Ledger.ViewPayouts(ctx, merchant, []string{t.PayoutNo}, func(m *domain.Merchant) {
			disputed = slices.Clone(domain.Each(cmp.Or(m.Payouts[t.PayoutNo], &domain.Payout{}).AdditionalTo))
		})
		if err != nil {
			return err
		}
	}
	for _, no := range disputed {
		older, err := s.ElsewhereBeforeComplaint(ctx, merchant, no)
		if err != nil {
			return err
		}
		isOlder := func(e types.PaidElsewhere) bool { return slices.Contains(older, e.Number) }
		t.PaidElsewhere = domain.Several(slices.DeleteFunc(domain.Each(t.PaidElsewhere), isOlder))
	}
	return nil
}

// addPurposes takes each task's record at its own index.
func (s *Lister) addPurposes(ctx context.Context, all []*types.Task, rows []records.Record) error {
	if len(all) == 0 {
		return nil
	}
	people, err := s.Privacy.ReadPayouts(ctx, rows)
	if err != nil {
		return err
	}
	items, err := s.Reports.Items(ctx, rows)
	for i := 0; err == nil && i < len(all); i++ {
		all[i].Customer = people.Masked(rows[i].Merchant, vault.Customer, rows[i].Customer)
		err = s.describeTask(ctx, all[i], &rows[i], items[i])
	}
	return err
}

// addBlocked marks the approvals that the rules would refuse.
func (s *Lister) addBlocked(ctx context.Context, caller *tasks, approvals []*types.Task) error {
	if len(approvals) == 0 {
		return nil
	}
	var numbers []string
	orders := map[*types.Task]*domain.OrderFacts{}
	for _, t := range approvals {
		numbers = append(numbers, t.PayoutNo)
		orders[t] = s.StoredOrder(ctx, caller.Merchant, t.OrderNo)
	}
	meta := domain.Meta{EffectiveAt: caller.now.UTC(), Zone: caller.Zone}
	return s.Ledger.ViewPayouts(ctx, caller.Merchant, numbers, func(m *domain.Merchant) {
		for t, facts := range orders {
			if p := m.Payouts[t.PayoutNo]; p != nil && p.State == domain.AwaitingApproval {
				t.Blocked = m.RefusesApproval(p, meta, facts, caller.Policy)
			}
		}
	})
}

// describeTask says what a task's payout is for.
func (s *Lister) describeTask(ctx context.Context, t *types.Task, r *records.Record, item string) error {
	article, err := s.Reports.Article(ctx, r)
	if err != nil {
		return err
	}
	t.Item, t.Reason, t.ReasonLabel = cmp.Or(article, item), r.Reason, r.ReasonLabel
	t.InternalNote = redact.Evident(r.InternalNote, r.OrderNo)
	return nil
}

// addEvidence adds what an approver or a reviewer judges by.
func (s *Lister) addEvidence(ctx context.Context, t *types.Task, r *records.Record, needs details) (err error) {
	if needs&account != 0 {
		t.PayeeOrigin, t.CustomerLabel, t.Replaces = r.PayeeOrigin, person.Label(r.Customer), r.Replaces
		t.Payee, _, err = s.Privacy.MaskedPayee(ctx, r.Merchant, r.Payee)
		if err != nil {
			return err
		}
	}
	if needs&decision != 0 {
		files, err := attachment.ReadHistory(ctx, s.Views, s.Store, r.Merchant, r.Payout)
		if err != nil {
			return err
		}
		t.Attachments = len(files.Distinct())
		if t.Batch, t.BatchRow, err = s.batchOf(ctx, r); err != nil {
			return err
		}
	}
	if needs&order != 0 {
		return s.addOrder(ctx, t, r)
	}
	return nil
}

// addOrder adds an order's figures as they are now: a refund or another payout may have come since the request.
func (s *Lister) addOrder(ctx context.Context, t *types.Task, r *records.Record) error {
	stored, _ := s.OrderOfWaiting(ctx, r.Merchant, r.OrderNo, r.Payout)
	cost, err := s.Purchases.Cost(ctx, r.Merchant, r.OrderNo, stored)
	if err != nil {
		return err
	}
	unlessZero := func(minor int64) *types.Money {
		if minor == 0 {
			return nil
		}
		return money(minor, r.Currency)
	}
	t.OrderTotal, t.OrderRefunded, t.OtherPayouts = unlessZero(cost.Paid), unlessZero(cost.Refunded), unlessZero(cost.Beside(r.Payout))
	t.PaidElsewhere = domain.Several(cost.PaidElsewhere())
	t.RefundOpen = s.HasOpenRefund(ctx, r.Merchant, stored)
	if r.Replaces == "" {
		return nil
	}
	return s.Ledger.ViewPayouts(ctx, r.Merchant, []string{r.Payout}, func(m *domain.Merchant) {
		if p := m.Payouts[r.Payout]; p != nil {
			t.PaidLater = payout.PaidLater(m, p)
		}
	})
}

// countRecurrences counts the customers of each account and holder that orders do not name.
func (s *Lister) countRecurrences(ctx context.Context, merchant string, rows, others []records.Record, judged map[string]*types.Task) error {
	fromOrder := func(r records.Record) bool { return r.Payee == "" || r.PayeeOrigin == string(domain.PayeeOfOrder) }
	if rows = slices.DeleteFunc(rows, fromOrder); len(rows) == 0 {
		return nil
	}
	recent, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Statuses: paidOrOpen}, projections.PageOptions{Limit: recentPayouts})
	if err != nil {
		return err
	}
	customers, seen, accounts := map[string]int{}, map[[2]string]bool{}, map[string]rails.Account{}
	orders := map[string][]string{} // by account
	compared := slices.DeleteFunc(slices.Concat(rows, others, recent.Rows), fromOrder)
	people, err := s.Privacy.ReadPayouts(ctx, compared)
	if err != nil {
		return err
	}
	for _, r := range compared {
		account, err := rails.ReadAccount(people.Value(r.Merchant, r.Payee), s.Privacy.AccountKinds()...)
		if err != nil { // erased
			continue
		}
		accounts[r.Payout] = account
		if id := account.Identity(); !slices.Contains(orders[id], r.OrderNo) {
			orders[id] = append(orders[id], r.OrderNo)
		}
		for _, key := range []string{account.Identity(), domain.FoldWord(account.Name)} {
			if pair := [2]string{key, cmp.Or(r.Customer, r.OrderNo, r.Payout)}; key != "" && !seen[pair] {
				seen[pair] = true
				customers[key]++
			}
		}
	}
	for no, t := range judged {
		t.SameAccount, t.SameHolder = max(customers[accounts[no].Identity()]-1, 0), max(customers[domain.FoldWord(accounts[no].Name)]-1, 0)
	}
	for i, r := range rows {
		otherOrders := len(orders[accounts[r.Payout].Identity()]) - 1
		if err := s.addOtherOrders(ctx, judged[r.Payout], &rows[i], otherOrders); err != nil {
			return err
		}
	}
	return nil
}
