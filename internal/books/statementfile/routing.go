package statementfile

import (
	"cmp"
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// routed sends each row to its merchant: the one that is named, the row's own, the
// only one that there is, or the one whose payout it is.
func routed(ctx context.Context, s *Session, b *Statement) (map[string][]StatementRow, error) {
	one, err := s.soleMerchant(ctx)
	if err != nil {
		return nil, err
	}
	all := map[string][]StatementRow{}
	if len(b.Rows) == 0 && one != "" {
		all[one] = nil // what is missing in it is still looked for
	}
	if (b.fetched() || b.span(time.UTC) != nil) && one == "" {
		if err := b.paidInPeriod(ctx, s, all); err != nil {
			return nil, err
		}
	}
	if len(all) == 0 && !b.fetched() && b.withoutNumbers() { // a period without payouts
		used, err := s.AllMerchants().PayoutsPage(ctx, client.PayoutFilter{Rail: b.Rail}, client.Page{Limit: 1}, s.Fresh)
		if err != nil {
			return nil, err
		}
		for _, p := range used.Payouts { // its merchant gives the file a currency
			all[p.Merchant] = nil
		}
	}
	for _, r := range b.Rows {
		merchant := r.Text("merchant")
		owner := b.payouts[r.number()].merchant
		switch {
		case merchant != "" && s.Only != "" && merchant != s.Only:
			r.Fault("merchant", fault.New("statement.merchant", "text", merchant, "merchant", s.Only))
			continue
		case s.Only != "" && owner != "" && owner != s.Only && !b.AsIs:
			return nil, b.refuse(r, "reference", fault.New("statement.other_merchant", "payout", r.number(), "other", owner, "merchant", s.Only))
		}
		merchant = cmp.Or(merchant, one, owner)
		if merchant == "" && !b.fetched() && !IsReference(r.reference) { // probably a typing error
			r.Fault("reference", fault.New("statement.unassigned"))
			continue
		}
		if merchant == "" {
			b.unassigned = append(b.unassigned, unassignedRow{row: r})
			continue
		}
		all[merchant] = append(all[merchant], r)
	}
	if err := b.readUnassigned(ctx, s); err != nil {
		return nil, err
	}
	if len(all)+len(b.unassigned) == 0 && !b.fetched() && b.File.Mistakes.Count() == 0 {
		return nil, usage("no_merchant", "%s, select its merchant with --merchant", b.nothing())
	}
	return all, b.File.Err(noStatement)
}

// paidInPeriod adds the merchants whose payouts the rail paid in the period: an account's statement
// must list those too, also where it has no line of the merchant.
func (b *Statement) paidInPeriod(ctx context.Context, s *Session, all map[string][]StatementRow) error {
	from, to, err := b.period(nil, time.UTC)
	if err != nil {
		return err
	}
	if !b.fetched() { // each merchant has its own days
		from, to = from.AddDate(0, 0, -1), to.AddDate(0, 0, 1)
	}
	return s.EachPaid(ctx, s.Only, b.Rail, from, to, func(e *types.Entry) { all[e.Merchant] = nil })
}

// nothing says that no row is about a payout, as in the statement of another account.
func (b *Statement) nothing() string {
	if b.File != nil && b.otherRows() > 0 {
		return "no row of the statement refers to a payout: if it is for the right account"
	}
	return "the statement has no lines: if the account had no activity"
}
