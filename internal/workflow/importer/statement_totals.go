package importer

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/sheet/cell"
)

// totals adds up all rows of an account statement, so that it can be compared with the bank's own
// figures. Nothing is booked from them.
type totals struct {
	byCurrency map[string]*currencyTotals // "" if the file names no currency
	rows       int                        // transactions
	unread     int                        // rows that are left out
}

type currencyTotals struct {
	debits, credits big.Rat
	feeRows         big.Rat
	feeColumn       big.Rat  // providers differ in its sign
	closing         *big.Rat // as the file states it
	first, last     *runningBalance
}

// runningBalance is the balance around one row.
type runningBalance struct {
	before, after *big.Rat
	at            time.Time
}

func (t *totals) of(r Row, a cell.Amount) *currencyTotals {
	currency := r.Cell("currency").Currency()
	if _, known := domain.Currency(a.Currency).Scale(); known {
		currency = a.Currency
	} else if _, known := domain.Currency(currency).Scale(); !known {
		currency = ""
	}
	if t.byCurrency == nil {
		t.byCurrency = map[string]*currencyTotals{}
	}
	if t.byCurrency[currency] == nil {
		t.byCurrency[currency] = &currencyTotals{}
	}
	return t.byCurrency[currency]
}

// decimal is an amount's exact value. It is zero if the amount is missing.
func decimal(a cell.Amount) *big.Rat {
	v, ok := new(big.Rat).SetString(a.Text)
	if !ok {
		return new(big.Rat)
	}
	if a.Negative {
		v.Neg(v)
	}
	return v
}

// isSummary reports whether a row has no date, like the bank's own totals below the transactions.
func (r Row) isSummary() bool {
	return r.Table.Has("settled_at") && !strings.ContainsFunc(r.Text("settled_at"), unicode.IsDigit)
}

func (t *totals) add(r Row, m movement) {
	if r.isSummary() {
		return
	}
	t.rows++
	if m.outcome == "" && m.err == nil || m.outcome == domain.LineFailed {
		return
	}
	change := m.amount
	change.Negative = m.outcome == domain.LinePaid
	if r.Text("balance_change") != "" {
		change, m.err = r.Amount("balance_change", "", 2)
	}
	if m.err != nil {
		t.unread++
		return
	}
	c, v := t.of(r, change), decimal(change)
	if change.Negative {
		c.debits.Sub(&c.debits, v)
	} else {
		c.credits.Add(&c.credits, v)
	}
	if m.fee {
		c.feeRows.Sub(&c.feeRows, v)
	}
	if r.Text("fee") != "" {
		fee, _ := r.Amount("fee", "", 2)
		c.feeColumn.Add(&c.feeColumn, decimal(fee))
	}
	if r.Text("balance") == "" {
		return
	}
	if balance, err := r.Amount("balance", "", 2); err == nil {
		c.last = &runningBalance{before: new(big.Rat).Sub(decimal(balance), v), after: decimal(balance)}
		c.last.at, _, _ = r.Time("settled_at", time.UTC)
		c.first = cmp.Or(c.first, c.last)
	}
}

// addFee counts a row that was added already as a fee.
func (t *totals) addFee(r StatementRow) {
	a, _ := r.Amount(r.amount, "", 2)
	a.Negative = r.outcome == domain.LineReturned
	c := t.of(r.Row, a)
	c.feeRows.Add(&c.feeRows, decimal(a))
}

func (t *totals) addClosingBalance(r Row) {
	if a, err := r.Amount("balance_change", "", 2); err == nil {
		c := t.of(r, a)
		c.closing = new(big.Rat).Add(cmp.Or(c.closing, new(big.Rat)), decimal(a))
	}
}

// closingBalance is nil unless the file states it, or its running balance agrees with its
// transactions. Banks list the oldest or the newest first.
func (c *currencyTotals) closingBalance() *big.Rat {
	if c.closing != nil || c.first == nil {
		return c.closing
	}
	net := new(big.Rat).Sub(&c.credits, &c.debits)
	leads := func(from, to *runningBalance) bool {
		return !to.at.Before(from.at) && new(big.Rat).Add(from.before, net).Cmp(to.after) == 0
	}
	switch forward, backward := leads(c.first, c.last), leads(c.last, c.first); {
	case forward && (!backward || c.first.after.Cmp(c.last.after) == 0):
		return c.last.after
	case backward && !forward:
		return c.first.after
	}
	return nil
}

// list returns the totals by currency. t may be nil.
func (t *totals) list() []types.StatementTotals {
	all := []types.StatementTotals{}
	if t == nil {
		return all
	}
	for _, currency := range slices.Sorted(maps.Keys(t.byCurrency)) {
		c := t.byCurrency[currency]
		text := func(v *big.Rat) string {
			if v == nil {
				return ""
			}
			scale, _ := domain.Currency(cmp.Or(currency, "CNY")).Scale()
			digits, _ := v.FloatPrec()
			return v.FloatString(max(scale, digits))
		}
		fees := new(big.Rat).Abs(&c.feeColumn)
		all = append(all, types.StatementTotals{
			Currency: currency, Debits: text(&c.debits), Credits: text(&c.credits), Fees: text(fees.Add(fees, &c.feeRows)), ClosingBalance: text(c.closingBalance()),
		})
	}
	return all
}

// otherRows counts the transactions that are not about payouts.
func (b *Statement) otherRows() int {
	if b.totals == nil {
		return b.File.Rows - len(b.Rows)
	}
	return b.totals.rows - len(b.Rows)
}

// Totals returns the totals of an account statement, by currency.
func (b *Statement) Totals() []types.StatementTotals { return b.totals.list() }

// Notes describes what was skipped, and the account's totals.
func (b *Statement) Notes() []string {
	notes := b.File.Notes()
	if n := b.otherRows(); n > 0 {
		notes = append(notes, b.File.Say("bill.other", "n", n))
	}
	for _, t := range b.totals.list() {
		money := func(amount string) string {
			return strings.TrimSpace(t.Currency + " " + amount)
		}
		key := "bill.totals"
		if t.ClosingBalance != "" {
			key = "bill.totals_balance"
		}
		notes = append(notes, b.File.Say(key, "debits", money(t.Debits), "credits", money(t.Credits), "fees", money(t.Fees), "balance", money(t.ClosingBalance)))
	}
	if b.totals != nil && b.totals.unread > 0 {
		notes = append(notes, b.File.Say("bill.unread", "n", b.totals.unread))
	}
	return notes
}
