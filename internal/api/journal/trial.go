package journal

import (
	"cmp"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/texts"
)

var trialColumns = []export.Column{
	{Name: "account_code", Kind: export.ID},
	{Name: "account_name", Kind: export.Text},
	{Name: "currency", Kind: export.Text},
	{Name: "opening_debit", Kind: export.Amount},
	{Name: "opening_credit", Kind: export.Amount},
	{Name: "debit", Kind: export.Amount},
	{Name: "credit", Kind: export.Amount},
	{Name: "closing_debit", Kind: export.Amount},
	{Name: "closing_credit", Kind: export.Amount},
	{Name: "sub_account", Kind: export.ID},
}

// trial writes a trial balance (试算平衡表): a row per account, then a total per currency.
type trial struct {
	table
	words *texts.Language
	rows  map[trialKey]*trialRow
}

type trialKey struct{ code, name, detail, currency string }

// trialRow has an opening balance that is positive for a debit.
type trialRow struct{ opening, debit, credit int64 }

func (b *trial) add(t *transaction) error {
	row := func(a posted) *trialRow {
		key := trialKey{a.code, a.title, a.detail, t.Currency}
		if b.rows[key] == nil {
			b.rows[key] = &trialRow{}
		}
		return b.rows[key]
	}
	debit, credit := t.debit, t.credit
	if t.earlier {
		row(debit).opening += t.Amount
		row(credit).opening -= t.Amount
	} else {
		row(debit).debit += t.Amount
		row(credit).credit += t.Amount
	}
	return nil
}

// figures are the amounts of a row, in the order of the columns.
type figures [6]int64

func (b *trial) end() error {
	keys := slices.SortedFunc(maps.Keys(b.rows), func(x, y trialKey) int {
		return cmp.Or(cmp.Compare(x.currency, y.currency), cmp.Compare(x.code, y.code), cmp.Compare(x.name, y.name), cmp.Compare(x.detail, y.detail))
	})
	var total figures
	for i, key := range keys {
		r := b.rows[key]
		closing := r.opening + r.debit - r.credit
		f := figures{max(r.opening, 0), max(-r.opening, 0), r.debit, r.credit, max(closing, 0), max(-closing, 0)}
		if err := b.write(key, f); err != nil {
			return err
		}
		for n := range f {
			total[n] += f[n]
		}
		if i+1 == len(keys) || keys[i+1].currency != key.currency {
			if err := b.write(trialKey{name: b.words.Say("journal.total"), currency: key.currency}, total); err != nil {
				return err
			}
			total = figures{}
		}
	}
	return b.End()
}

func (b *trial) write(key trialKey, f figures) error {
	cells := []export.Cell{text(key.code), text(key.name), text(key.currency)}
	for _, minor := range f {
		cells = append(cells, amount(minor, key.currency))
	}
	return b.row(append(cells, text(key.detail))...)
}
