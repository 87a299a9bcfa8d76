package journal

import (
	"cmp"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// trialLine is an account or a total, as it is written.
type trialLine struct {
	trialKey
	openingDebit, openingCredit int64
	debit, credit               int64
	closingDebit, closingCredit int64
}

var trialFields = export.Fields[trialLine]{
	{Name: "account_code", Kind: export.ID, Cell: func(l *trialLine) export.Cell { return text(l.code) }},
	{Name: "account_name", Kind: export.Text, Cell: func(l *trialLine) export.Cell { return text(l.name) }},
	{Name: "currency", Kind: export.Text, Cell: func(l *trialLine) export.Cell { return text(l.currency) }},
	{Name: "opening_debit", Kind: export.Amount, Cell: func(l *trialLine) export.Cell { return amount(l.openingDebit, l.currency) }},
	{Name: "opening_credit", Kind: export.Amount, Cell: func(l *trialLine) export.Cell { return amount(l.openingCredit, l.currency) }},
	{Name: "debit", Kind: export.Amount, Cell: func(l *trialLine) export.Cell { return amount(l.debit, l.currency) }},
	{Name: "credit", Kind: export.Amount, Cell: func(l *trialLine) export.Cell { return amount(l.credit, l.currency) }},
	{Name: "closing_debit", Kind: export.Amount, Cell: func(l *trialLine) export.Cell { return amount(l.closingDebit, l.currency) }},
	{Name: "closing_credit", Kind: export.Amount, Cell: func(l *trialLine) export.Cell { return amount(l.closingCredit, l.currency) }},
	{Name: "sub_account", Kind: export.ID, Cell: func(l *trialLine) export.Cell { return text(l.detail) }},
}

func (l *trialLine) add(r *trialRow) {
	closing := r.opening + r.debit - r.credit
	l.openingDebit += max(r.opening, 0)
	l.openingCredit += max(-r.opening, 0)
	l.debit += r.debit
	l.credit += r.credit
	l.closingDebit += max(closing, 0)
	l.closingCredit += max(-closing, 0)
}

// trial writes a trial balance (试算平衡表): a row per account, then a total per currency.
type trial struct {
	*table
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

func (b *trial) end() error {
	keys := slices.SortedFunc(maps.Keys(b.rows), func(x, y trialKey) int {
		return cmp.Or(cmp.Compare(x.currency, y.currency), cmp.Compare(x.code, y.code), cmp.Compare(x.name, y.name), cmp.Compare(x.detail, y.detail))
	})
	var total trialLine
	for i, key := range keys {
		line := trialLine{trialKey: key}
		line.add(b.rows[key])
		if err := b.row(trialFields, &line); err != nil {
			return err
		}
		total.add(b.rows[key])
		if i+1 == len(keys) || keys[i+1].currency != key.currency {
			total.trialKey = trialKey{name: b.words.Say("journal.total"), currency: key.currency}
			if err := b.row(trialFields, &total); err != nil {
				return err
			}
			total = trialLine{}
		}
	}
	return b.End()
}
