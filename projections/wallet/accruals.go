package wallet

import (
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// Categories that only accruals have, like domain.AdjustWriteOff.
const (
	CategoryArrears        = "arrears"
	CategoryArrearsCleared = "arrears_cleared"
)

// accruals belong in the books but move no money of a wallet: arrears and write-offs.
var accruals = &projections.Schema{
	Name: "wallet_accruals",
	Columns: []projections.Column{
		{Name: "merchant", Type: projections.Text},
		{Name: "position", Type: projections.Integer},
		{Name: "category", Type: projections.Text},
		{Name: "currency", Type: projections.Text},
		{Name: "amount", Type: projections.Amount},
		{Name: "reference", Type: projections.Text},
		{Name: "effective_at", Type: projections.Moment, Nullable: true},
		{Name: "utc_offset", Type: projections.Integer},
		{Name: "day", Type: projections.Text},
	},
	Key: []string{"merchant", "position"},
}

func accrualFields(e *Entry) []any {
	return []any{&e.Merchant, &e.Position, &e.Category, &e.Currency, &e.Amount, &e.Reference, &e.EffectiveAt, &e.UTCOffset, &e.Day}
}

var accrualList = projections.List[Entry]{View: Name, Table: accruals, Fields: accrualFields, Sort: []string{"position"}}

func (w *writer) accrue(e *projections.Event, category string, m domain.Money, reference string) (err error) {
	row := Entry{
		Merchant: e.Merchant, Position: int64(e.Position), Category: category, Currency: string(m.Currency), Amount: m.Minor,
		Reference: reference, EffectiveAt: projections.InstantOf(e.EffectiveAt),
	}
	if row.UTCOffset, err = w.calendar.Offset(e); err != nil {
		return err
	}
	if row.Day, err = w.calendar.Day(e); err != nil {
		return err
	}
	w.accruals.Add(row)
	w.unsummed = append(w.unsummed, daySum{dayKey{row.Merchant, row.Day, row.Currency, category, ""}, row.Amount, row.EffectiveAt})
	return nil
}

// arrearsAfter is what the merchant owed after the accruals that f selects.
func arrearsAfter(r *projections.Reader, f EntryFilter) (minor int64, err error) {
	for e, err := range accrualList.All(r, f.where()) {
		switch {
		case err != nil:
			return 0, err
		case e.Category == CategoryArrears:
			minor += e.Amount
		case e.Category == CategoryArrearsCleared:
			minor -= e.Amount
		}
	}
	return minor, nil
}
