package batch

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Entry says in the log that a request came in a file.
const Entry = "batch"

// Doubt is why a person should look at a row that the rules may accept. Its fields are payout numbers.
type Doubt struct {
	Repeats string // of another batch, on the same order, for the same reason or amount
	Bounced string // that the row's account did not take
}

// candidate is a row that the ledger would decide.
type candidate struct {
	domain.PayoutTerms
	row   *Row
	order *domain.OrderFacts // only its number if the policy needs no facts; nil without an order
}

// findDoubts sets the Doubt of each row that has no answer yet. No key outlives every edit of a file, so
// this is what keeps a changed file from being paid again. It returns what the rows' orders have cost.
func (s Runner) findDoubts(ctx context.Context, b *Batch, requests []ledger.Request) (costs map[string]purchase.Cost, err error) {
	all, costs, err := s.candidates(ctx, b, requests)
	if err != nil {
		return nil, err
	}
	if !b.Dry || hasUsedOrder(costs) { // only such an order can have payouts, so other dry runs need not wait
		if err := b.AwaitRecords(); err != nil {
			return nil, err
		}
	}
	if err := s.findRepeats(ctx, b.Merchant, all, costs); err != nil {
		return nil, err
	}
	if err := s.findBounced(ctx, b.Merchant, all); err != nil {
		return nil, err
	}
	return costs, s.clearAnswered(ctx, b.Merchant, all)
}

// clearAnswered leaves a row whose key was used before to get its answer again.
func (s Runner) clearAnswered(ctx context.Context, merchant string, all []candidate) error {
	for _, c := range all {
		if c.row.Doubt == (Doubt{}) {
			continue
		}
		answer, err := s.Ledger.Lookup(ctx, domain.MerchantStream(merchant), c.row.Key)
		if err != nil {
			return err
		}
		if answer.Repeated {
			c.row.Doubt = Doubt{}
		}
	}
	return nil
}

func (s Runner) candidates(ctx context.Context, b *Batch, requests []ledger.Request) (all []candidate, _ map[string]purchase.Cost, err error) {
	var orders []*domain.OrderFacts
	for i := range b.Rows {
		if b.Rows[i].Err != nil {
			continue
		}
		request := &requests[0]
		requests = requests[1:]
		command, ok := request.Command.(domain.RequestPayout)
		if !ok || request.Veto != nil {
			continue
		}
		c := candidate{row: &b.Rows[i], PayoutTerms: command.PayoutTerms}
		if c.order = c.Order; c.order == nil && c.OrderNo != "" {
			c.order = &domain.OrderFacts{ID: c.OrderNo}
		}
		if c.order != nil {
			orders = append(orders, c.order)
		}
		all = append(all, c)
	}
	costs, err := s.Purchases.Costs(ctx, b.Merchant, orders)
	return all, costs, err
}

// findRepeats reads the orders' payouts together, because a query for each row would cost more than the batch.
func (s Runner) findRepeats(ctx context.Context, merchant string, all []candidate, costs map[string]purchase.Cost) error {
	earlier := map[string]*records.Record{}
	for _, cost := range costs {
		for _, p := range cost.Payouts {
			earlier[p.Payout] = nil
		}
	}
	for i := 0; i < len(all) && len(earlier) > 0; i++ {
		delete(earlier, ledger.PayoutOfKey(merchant, all[i].row.Key))
	}
	numbers := make([]string, 0, len(earlier))
	for no := range earlier {
		numbers = append(numbers, no)
	}
	for some := range slices.Chunk(numbers, projections.MaxPage) {
		page, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Payouts: some}, projections.PageOptions{Limit: len(some)})
		if err != nil {
			return err
		}
		for i := range page.Rows {
			earlier[page.Rows[i].Payout] = &page.Rows[i]
		}
	}
	for _, c := range all {
		if c.order == nil {
			continue
		}
		for _, p := range costs[c.order.ID].Payouts {
			if r := earlier[p.Payout]; r != nil && mayRepeat(&c.PayoutTerms, r) {
				c.row.Doubt.Repeats = r.Payout
			}
		}
	}
	return nil
}

// mayRepeat reports whether a request may be the row that an earlier payout on its order came from.
func mayRepeat(t *domain.PayoutTerms, r *records.Record) bool {
	hasEnded := r.Voided == 1 || r.Status == string(domain.Returned) || r.Status == string(domain.Failed)
	// The rules judge a replacement. A row that names an earlier payout can only repeat a row that did the same.
	knowsOfIt := t.Replaces != "" || t.Earlier != "" && t.Earlier != r.Earlier || slices.Contains(domain.Each(t.AdditionalTo), r.Payout)
	mayBeOfBatch := r.Entry == Entry || r.Replaces != "" // a row that bounced is often paid again by hand
	if !mayBeOfBatch || hasEnded || knowsOfIt || isOtherNumber(t.External, r.External) {
		return false
	}
	return t.Reason == r.Reason || t.Money.Minor == r.Amount
}

// isOtherNumber reports whether two external numbers differ in more than what a spreadsheet changes by saving them.
func isOtherNumber(a, b string) bool {
	return a != "" && b != "" && cell.Resaved(a) != cell.Resaved(b)
}

// findBounced compares the rows with the merchant's newest returns and failures.
func (s Runner) findBounced(ctx context.Context, merchant string, all []candidate) error {
	newest := projections.PageOptions{Limit: projections.MaxPage}
	ended, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Statuses: []string{string(domain.Returned), string(domain.Failed)}}, newest)
	if err != nil {
		return err
	}
	bounced := map[string]*records.Record{} // by account
	for i := range ended.Rows {
		if r := &ended.Rows[i]; r.Voided == 0 && accountWasRefused(r) && bounced[accountOf(r)] == nil {
			bounced[accountOf(r)] = r
		}
	}
	delete(bounced, "")
	var customers []string
	for _, c := range all {
		if r := bounced[c.PaidTo()]; r != nil && r.Customer != "" {
			customers = append(customers, r.Customer)
		}
	}
	if customers != nil {
		paid, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Customers: customers, Statuses: []string{string(domain.Paid)}}, newest)
		if err != nil {
			return err
		}
		for i := range paid.Rows {
			p := &paid.Rows[i]
			if r := bounced[accountOf(p)]; r != nil && p.RequestedAt >= max(r.ReturnedAt, r.RequestedAt) && p.RequestedPosition > r.RequestedPosition {
				delete(bounced, accountOf(p)) // it has taken money since
			}
		}
	}
	for _, c := range all {
		if r := bounced[c.PaidTo()]; r != nil && c.Claim != domain.ClaimAccount {
			c.row.Doubt.Bounced = r.Payout
		}
	}
	return nil
}

func accountOf(r *records.Record) string { return cmp.Or(r.Payee, r.Customer) }

// accountWasRefused also holds for a return without a cause, since the account is the usual one.
func accountWasRefused(r *records.Record) bool {
	e := payout.ProviderErrorOf(r)
	if e == nil || e.Cause == "" && e.Code == "" {
		return r.Status == string(domain.Returned)
	}
	return e.Cause == string(domain.CausePayee)
}
