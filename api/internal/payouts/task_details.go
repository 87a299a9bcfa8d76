package payouts

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/person"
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

// addDetails adds what is needed to judge the approvals and reviews among the tasks.
func (s *Handlers) addDetails(ctx context.Context, merchant string, all []types.Task) error {
	filter, judged := records.Filter{Merchant: merchant}, map[string]*types.Task{}
	for i := range all {
		if t := &all[i]; t.Kind == "approval" || t.Kind == "review" {
			filter.Payouts, judged[t.PayoutNo] = append(filter.Payouts, t.PayoutNo), t
		}
	}
	if len(judged) == 0 {
		return nil
	}
	page, err := records.Find(ctx, s.Views, filter, projections.PageOptions{Limit: len(judged)})
	if err != nil {
		return err
	}
	items, err := s.Reports.Items(ctx, page.Rows)
	if err != nil {
		return err
	}
	for i, r := range page.Rows {
		t := judged[r.Payout]
		article, err := s.Reports.Article(ctx, &r)
		if err != nil {
			return err
		}
		t.Item = cmp.Or(article, items[i])
		t.PayeeOrigin, t.Reason, t.ReasonLabel = r.PayeeOrigin, r.Reason, r.ReasonLabel
		t.CustomerLabel, t.Replaces = person.Label(r.Customer), r.Replaces
		if t.Kind == "approval" {
			files, err := attachment.ReadHistory(ctx, s.Views, s.Store, merchant, r.Payout)
			if err != nil {
				return err
			}
			t.Attachments = len(files.Distinct())
			t.RefundOpen = s.refundOpenNow(ctx, merchant, t.OrderNo)
		}
		if t.Payee, _, err = s.Privacy.MaskedPayee(ctx, merchant, r.Payee); err != nil {
			return err
		}
		if t.Customer, err = s.Privacy.Masked(ctx, merchant, vault.Customer, r.Customer); err != nil {
			return err
		}
	}
	return s.countRecurrences(ctx, merchant, page.Rows, judged)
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
	return nil
}
