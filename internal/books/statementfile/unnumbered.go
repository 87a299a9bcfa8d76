package statementfile

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// debitDays is how far a bank's date of a debit may be from that of its payout: a long weekend.
const debitDays = 4

// unnumberedDebits are the debits of a file that name no payout. Only the bank reconciliation can tell
// whose they are, and it lists each payout until it has a row, so such payouts need no break.
type unnumberedDebits struct {
	byDay    map[string][]units // sorted
	lastDay  string             // of a bank's file
	numbered bool               // other debits name their payouts
}

// unnumberedDebits is nil for a file that must name every payout: the provider's own, and one that the
// bank reconciliation does not use.
func (b *Statement) unnumberedDebits() *unnumberedDebits {
	period := b.coverage("")
	if period == nil || b.fetched() {
		return nil
	}
	d := &unnumberedDebits{byDay: map[string][]units{}}
	if b.IsBankStatement() {
		d.lastDay = period.LastDay
	}
	for _, a := range b.totals.accounts {
		for _, s := range a.rows {
			switch {
			case !s.moved, s.change >= 0, s.isFee:
			case s.detail.payout != "":
				d.numbered = true
			default:
				d.byDay[s.detail.day] = append(d.byDay[s.detail.day], s.detail.charges-s.change)
			}
		}
	}
	for _, amounts := range d.byDay {
		slices.Sort(amounts)
	}
	return d
}

// mayHold returns the payouts that no row names, although the file may be right: a debit fits, or the
// bank had not booked them yet when the file ended. paid has the latest first.
func (d *unnumberedDebits) mayHold(paid []types.Entry, rows []StatementRow) map[string]bool {
	if d == nil {
		return nil
	}
	named, found := map[string]bool{}, map[string]bool{}
	for _, r := range rows {
		named[r.number()] = true
	}
	inTransit := true
	for _, e := range paid {
		inTransit = inTransit && e.Day == d.lastDay && !named[e.PayoutNo]
		if named[e.PayoutNo] {
			continue
		}
		if inTransit || d.fit(&e) {
			found[e.PayoutNo] = true
		}
	}
	return found
}

// fit accepts a larger debit in a file without numbers: it may be a batch, or include a fee.
func (d *unnumberedDebits) fit(e *types.Entry) bool {
	amount, _ := unitsOf(cell.Amount{Text: e.Money.Amount})
	day, _ := time.Parse(time.DateOnly, e.Day) // a server that states none has no bank reconciliation
	for n := -debitDays; n <= debitDays; n++ {
		amounts := d.byDay[day.AddDate(0, 0, n).Format(time.DateOnly)]
		i, equal := slices.BinarySearch(amounts, amount)
		larger := !d.numbered && i < len(amounts)
		if equal || larger {
			return true
		}
	}
	return false
}
