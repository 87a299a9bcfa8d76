package statements

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/wallet"
)

// BankQuery selects a bank reconciliation.
type BankQuery struct {
	Day         string // the last one that counts
	Currency    domain.Currency
	SameAccount func(rail string) []string // other rails that pay from its account; may be nil
}

func (q BankQuery) sum(minor int64) types.Sum {
	return types.Sum{Amount: domain.Money{Minor: minor, Currency: q.Currency}.Amount(), Currency: string(q.Currency)}
}

// ReconcileBank compares the balances of the stored statements with all wallets of a currency.
// Matching starts with the first statement, so an item stays listed until its other side appears.
func (b Books) ReconcileBank(ctx context.Context, files Originals, q BankQuery) (out types.BankReconciliation, err error) {
	if _, err := time.Parse(time.DateOnly, q.Day); err != nil {
		return out, &domain.Invalid{Field: "day", Why: "is not a date, such as 2026-03-02"}
	}
	if _, known := q.Currency.Scale(); !known {
		return out, &domain.Invalid{Field: "currency", Why: "is not a currency code, such as CNY"}
	}
	return b.Bank.reconcile(ctx, files, q, func(after eventstore.Position, each func(wallet.Entry) error) (eventstore.Position, error) {
		if err := b.Reader.WaitForTail(ctx, wallet.Name); err != nil {
			return 0, err
		}
		moving := []string{wallet.Credit, wallet.Debit, wallet.Pay, wallet.Retake, wallet.Return}
		return wallet.EachEntry(ctx, b.Reader.Views, wallet.EntryFilter{Currency: string(q.Currency), Kinds: moving, After: after}, each)
	})
}

func (q BankQuery) reconcile(s *sides) types.BankReconciliation {
	out := types.BankReconciliation{Accounts: []types.AccountBalance{}}
	m := matcher{index: map[itemKey]int{}}
	var statement, books, gap int64
	for _, rail := range slices.Sorted(maps.Keys(s.accounts)) {
		a := s.accounts[rail]
		days := slices.DeleteFunc(a.days(), func(day string) bool { return day > q.Day })
		if len(days) == 0 {
			continue
		}
		last := days[len(days)-1]
		out.Accounts = append(out.Accounts, types.AccountBalance{Rail: rail, Day: last, Balance: q.sum(a[last].closing)})
		statement, gap = statement+a[last].closing, gap+a[days[0]].opening
		for _, day := range days {
			for _, it := range a[day].items {
				m.add(it, "")
			}
		}
	}
	if len(out.Accounts) > 0 {
		books, gap = s.opening+s.settled, gap-s.opening
	}
	for _, e := range s.entries {
		if e.day <= q.Day {
			books -= e.minor
			m.add(e.item, e.merchant)
		}
	}
	var explained, unknown []item
	unexplained := statement - books
	for _, it := range m.unmatched(gap) {
		if it.kind == unknownDebit {
			unknown = append(unknown, it)
		} else {
			explained, unexplained = append(explained, it), unexplained-it.minor
		}
	}
	out.Statement, out.Books, out.Unexplained = q.sum(statement), q.sum(books), q.sum(unexplained)
	out.Items, out.Unknown = q.list(explained), q.list(unknown)
	return out
}

// itemsListed keeps the result readable if a statement is missing. Further items are summed by kind.
const itemsListed = 200

func (q BankQuery) list(items []item) []types.ReconcilingItem {
	all, rest := []types.ReconcilingItem{}, map[itemKind]int64{}
	for i, it := range items {
		if i < itemsListed {
			all = append(all, types.ReconcilingItem{Kind: string(it.kind), Day: it.day, Reference: it.reference, Amount: q.sum(it.minor)})
		} else {
			rest[it.kind] += it.minor
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(rest)) {
		all = append(all, types.ReconcilingItem{Kind: string(kind), Amount: q.sum(rest[kind])})
	}
	return all
}
