package payouts

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/person"
	"github.com/amends-ledger/amends/internal/format/redact"
	"github.com/amends-ledger/amends/internal/workflow/attachment"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/vault"
)

// recentPayouts is how many of the newest payouts are searched for accounts and holders that recur.
const recentPayouts = 200

// standing are the statuses of payouts that reached their customer, or still can.
var standing = []string{
	string(domain.Requested), string(domain.AwaitingSMS), string(domain.AwaitingApproval), string(domain.Authorized),
	string(domain.Submitted), string(domain.Unknown), string(domain.Paid),
}

// addStatuses gives every task about a payout that payout's status.
func (s *Handlers) addStatuses(ctx context.Context, merchant string, all []types.Task) error {
	var numbers []string
	for _, t := range all {
		if t.PayoutNo != "" && t.Status == "" {
			numbers = append(numbers, t.PayoutNo)
		}
	}
	byNumber, err := s.recordsOf(ctx, merchant, numbers)
	for i, t := range all {
		if r := byNumber[t.PayoutNo]; r != nil && t.Status == "" {
			all[i].Status = r.Status
		}
	}
	return err
}

// recordsOf returns records by their numbers, of which there are at most projections.MaxPage.
func (s *Handlers) recordsOf(ctx context.Context, merchant string, numbers []string) (map[string]*records.Record, error) {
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

// isJudged reports whether somebody has to look at the account of a task's payout.
func isJudged(t *types.Task) bool { return t.Kind == "approval" || t.Kind == "review" }

// addDetails says what the tasks' payouts are for, and adds what is needed to judge approvals and reviews.
func (s *Handlers) addDetails(ctx context.Context, merchant string, all []types.Task) error {
	var described []*types.Task
	var numbers []string
	for i := range all {
		t := &all[i]
		if isJudged(t) || t.Unpaid || t.DecidedBy != "" || t.Kind == "approved" || t.Kind == "claim" {
			described, numbers = append(described, t), append(numbers, t.PayoutNo)
		}
	}
	if len(described) == 0 {
		return nil
	}
	page, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Payouts: numbers}, projections.PageOptions{Limit: len(numbers)})
	if err != nil {
		return err
	}
	items, err := s.Reports.Items(ctx, page.Rows)
	if err != nil {
		return err
	}
	rowOf := map[string]int{}
	for i, r := range page.Rows {
		rowOf[r.Payout] = i
	}
	judged := map[string]*types.Task{}
	for _, t := range described {
		i, found := rowOf[t.PayoutNo]
		if !found { // the view is behind
			continue
		}
		r := &page.Rows[i]
		if err := s.describeTask(ctx, t, r, items[i]); err != nil {
			return err
		}
		switch {
		case isJudged(t):
			judged[t.PayoutNo] = t
			err = s.addEvidence(ctx, t, r)
		case t.Kind == "claim": // a colleague may have paid the customer in another way
			err = s.addOrder(ctx, t, r)
		}
		if err != nil {
			return err
		}
	}
	notJudged := func(r records.Record) bool { return judged[r.Payout] == nil }
	rows := slices.DeleteFunc(page.Rows, notJudged)
	if err := s.addReviewSigns(ctx, merchant, rows, judged); err != nil {
		return err
	}
	return s.countRecurrences(ctx, merchant, rows, judged)
}

// describeTask says what a task's payout is for, and for whom.
func (s *Handlers) describeTask(ctx context.Context, t *types.Task, r *records.Record, item string) error {
	article, err := s.Reports.Article(ctx, r)
	if err != nil {
		return err
	}
	t.Item, t.Reason, t.ReasonLabel = cmp.Or(article, item), r.Reason, r.ReasonLabel
	t.InternalNote = redact.Evident(r.InternalNote, r.OrderNo)
	t.Customer, err = s.Privacy.Masked(ctx, r.Merchant, vault.Customer, r.Customer)
	return err
}

// addEvidence adds what an approver or a reviewer judges by.
func (s *Handlers) addEvidence(ctx context.Context, t *types.Task, r *records.Record) (err error) {
	t.PayeeOrigin, t.CustomerLabel, t.Replaces = r.PayeeOrigin, person.Label(r.Customer), r.Replaces
	t.Payee, _, err = s.Privacy.MaskedPayee(ctx, r.Merchant, r.Payee)
	if err != nil || t.Kind != "approval" {
		return err
	}
	files, err := attachment.ReadHistory(ctx, s.Views, s.Store, r.Merchant, r.Payout)
	if err != nil {
		return err
	}
	t.Attachments = len(files.Distinct())
	return s.addOrder(ctx, t, r)
}

// addOrder adds an order's figures as they are now: a refund or another payout may have come since the request.
func (s *Handlers) addOrder(ctx context.Context, t *types.Task, r *records.Record) error {
	var total, refunded, others int64
	err := s.Ledger.ViewPayouts(ctx, r.Merchant, []string{r.Payout}, func(m *domain.Merchant) {
		o, p := m.Orders[r.OrderNo], m.Payouts[r.Payout]
		if o == nil || p == nil {
			return
		}
		total, refunded = o.Total, max(o.Refunded, o.Stated)
		others = amountBeside(o, p.No)
		for _, part := range o.Linked {
			others += amountBeside(m.Orders[part], p.No)
		}
		if r.Replaces != "" {
			t.PaidLater = paidLater(m, p)
		}
	})
	stored := s.storedOrder(ctx, r.Merchant, r.OrderNo)
	if stored != nil && string(stored.Total.Currency) == r.Currency {
		total, refunded = stored.Total.Minor, max(refunded, stored.Refunded.Minor)
	}
	t.RefundOpen = s.hasOpenRefund(ctx, r.Merchant, stored)
	if total > 0 {
		t.OrderTotal = new(route.Money(total, r.Currency))
	}
	if refunded > 0 {
		t.OrderRefunded = new(route.Money(refunded, r.Currency))
	}
	if others > 0 {
		t.OtherPayouts = new(route.Money(others, r.Currency))
	}
	return err
}

// amountBeside adds up an order's paid and open payouts, except for one. o may be nil.
func amountBeside(o *domain.Order, payoutNo string) (minor int64) {
	if o == nil {
		return 0
	}
	for _, p := range o.Payouts {
		if p.Payout != payoutNo {
			minor += p.Amount
		}
	}
	return minor
}

// countRecurrences counts the customers of each account and holder that orders do not name.
func (s *Handlers) countRecurrences(ctx context.Context, merchant string, rows []records.Record, judged map[string]*types.Task) error {
	fromOrder := func(r records.Record) bool { return r.Payee == "" || r.PayeeOrigin == string(domain.PayeeOfOrder) }
	if rows = slices.DeleteFunc(rows, fromOrder); len(rows) == 0 {
		return nil
	}
	recent, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Statuses: standing}, projections.PageOptions{Limit: recentPayouts})
	if err != nil {
		return err
	}
	customers, seen, accounts := map[string]int{}, map[[2]string]bool{}, map[string]rails.Account{}
	orders := map[string][]string{} // by account
	for _, r := range slices.Concat(rows, slices.DeleteFunc(recent.Rows, fromOrder)) {
		text, err := s.Privacy.Value(ctx, merchant, r.Payee)
		if err != nil {
			return err
		}
		account, err := rails.ReadAccount(text, s.Privacy.AccountKinds()...)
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
		others := len(orders[accounts[r.Payout].Identity()]) - 1
		if err := s.addOtherOrders(ctx, judged[r.Payout], &rows[i], others); err != nil {
			return err
		}
	}
	return nil
}
