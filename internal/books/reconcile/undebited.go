package reconcile

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// findUndebited finds for each debit the payouts that had moved no money by then, according to
// the books: failed ones, open ones, and those that were confirmed late.
func (b Books) findUndebited(ctx context.Context, m *matcher, all []*facts) error {
	all = filter(all, func(f *facts) bool {
		return f.row.kind == unknownDebit && f.row.offered == nil
	})
	if len(all) == 0 {
		return nil
	}
	transfers, err := b.undebitedTransfers(ctx, m, addDays(all[0].row.day, -nearDays-1))
	if err != nil {
		return err
	}
	read := map[poolAmount]bool{}
	for _, f := range all {
		key := m.owners.amountOfRow(f.row)
		if f.row.party.Known() && !read[key] {
			read[key] = true
			if err := b.readPayeesOf(ctx, transfers[key]); err != nil {
				return err
			}
		}
		if err := b.noteUndebited(ctx, m, f, transfers[key]); err != nil {
			return err
		}
	}
	return nil
}

func (b Books) noteUndebited(ctx context.Context, m *matcher, f *facts, same []*transfer) error {
	row := f.row
	for _, t := range same {
		list := &f.candidates
		if t.paid {
			list = &f.confirmedLate
		}
		over := t.ended != "" && t.ended < row.day && !near(row.day, t.ended)
		refund := f.buyersRefund && !row.names(t.payee)
		if over || refund || !f.mayConcern(t.payee) || len(*list) == candidatesListed {
			continue
		}
		if err := b.lookUp(ctx, t); err != nil {
			return err
		}
		sent := t.rail != "" && m.accountName(t.rail) == row.account.rail
		if !sent || t.held > addDays(row.day, 1) { // the bank's day may lag
			continue
		}
		*list = append(*list, types.CandidatePayout{PayoutNo: t.payout, Merchant: t.merchant, Day: t.held})
	}
	return nil
}

// undebitedTransfers leaves out those that failed before a day.
func (b Books) undebitedTransfers(ctx context.Context, m *matcher, day string) (map[poolAmount][]*transfer, error) {
	all := map[poolAmount][]*transfer{}
	add := func(minor int64, t transfer) {
		key := poolAmount{m.owners.poolOf(t.merchant), -minor}
		all[key] = append(all[key], &t)
	}
	for _, it := range slices.Concat(m.items, m.legs) {
		if payment, found := it.undebited(); found && it.open() && !it.suggested {
			add(payment.minor, transfer{payout: it.reference, merchant: it.merchant, rail: it.rail, ended: payment.day, paid: true})
		}
	}
	from, _ := time.Parse(time.DateOnly, day) // checked with its file
	_, err := wallet.EachEntry(ctx, b.Reader.Views, wallet.EntryFilter{Currency: string(m.Currency), Kinds: []string{wallet.Release}, From: from}, func(e wallet.Entry) error {
		add(e.Amount, transfer{payout: e.Payout, merchant: e.Merchant, ended: e.Day})
		return nil
	})
	if err != nil {
		return nil, err
	}
	options := projections.PageOptions{Limit: projections.MaxPage}
	for {
		page, err := wallet.Holds(ctx, b.Reader.Views, "", options)
		for _, hold := range page.Rows {
			add(hold.Amount, transfer{payout: hold.Payout, merchant: hold.Merchant})
		}
		if err != nil || page.Next == "" {
			return all, err
		}
		options.Cursor = page.Next
	}
}
