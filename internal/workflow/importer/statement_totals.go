package importer

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/sheet/cell"
)

// totals adds up all rows of an account statement, so that it can be compared with the bank's own
// figures. Nothing is booked from them.
type totals struct {
	byCurrency  map[string]*currencyTotals // "" if the file names no currency
	booked      []bookedRow
	newestFirst bool // as a running balance has shown

	// Each row is counted in one of these.
	moved     int // transactions, including those of payouts
	unsettled int // pending, failed, memos and those without an amount
	summaries int // see isSummary
	unread    int // the amount, direction or status is unclear

	unchecked        int       // rows whose balance is unreadable
	accounts         []account // in the order of the file
	running          map[account]*runningBalance
	opening, closing statedBalance
}

func newTotals() *totals {
	return &totals{byCurrency: map[string]*currencyTotals{}, running: map[account]*runningBalance{}}
}

type currencyTotals struct {
	turnover
	feeRows   big.Rat
	feeColumn big.Rat    // providers differ in its sign
	closing   *big.Rat   // as camt or MT940 states it
	accounts  []*big.Rat // the closing balances in a table; nil where unknown
}

type turnover struct{ debits, credits big.Rat }

func (t *turnover) add(change *big.Rat) {
	if change.Sign() < 0 {
		t.debits.Sub(&t.debits, change)
	} else {
		t.credits.Add(&t.credits, change)
	}
}

func (t *totals) of(r Row, a cell.Amount) *currencyTotals {
	currency := r.Cell("currency").Currency()
	if _, known := domain.Currency(a.Currency).Scale(); known {
		currency = a.Currency
	} else if _, known := domain.Currency(currency).Scale(); !known {
		currency = ""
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

// decimalText has at least scale decimals.
func decimalText(v *big.Rat, scale int) string {
	digits, _ := v.FloatPrec()
	return v.FloatString(max(scale, digits))
}

// isSummary reports whether a row only states a balance, or has no date, like the bank's own
// totals. One amount with a balance is a transaction: some banks write each date only once.
func (r Row) isSummary() bool {
	date := r.Text("settled_at")
	if !r.Table.Has("settled_at") || strings.ContainsFunc(date, unicode.IsDigit) {
		return balanceRow.MatchString(r.Text("reference"))
	}
	oneAmount := r.blank("out") != r.blank("in") || !r.blank("amount")
	return date != "" || !oneAmount || r.Text("balance") == "" && r.Text("balance_change") == ""
}

// add counts a row. used is true if it is a line of a payout.
func (t *totals) add(r Row, m movement, used bool) {
	if !used && r.isSummary() {
		t.addSummary(r)
		return
	}
	change, moved := m.amount, m.outcome != "" && m.outcome != domain.LineFailed
	if r.Text("balance_change") != "" && (moved || !m.unsettled) {
		change, m.err = r.Amount("balance_change", "", r.scale())
		moved = moved || !isZero(change)
	}
	switch {
	case used || moved && m.err == nil:
		t.moved++
	case m.err != nil:
		t.unread++
	default:
		t.unsettled++
	}
	if m.memo || !moved && r.Text("balance") == "" {
		return
	}
	c, s := t.of(r, change), step{change: decimal(change), fee: new(big.Rat), optional: m.unsettled}
	if r.Text("fee") != "" {
		fee, _ := r.Amount("fee", "", r.scale())
		s.fee = decimal(fee)
	}
	t.follow(r, c, s)
	if !moved || m.err != nil {
		return
	}
	c.add(s.change)
	t.keep(r, m, c, s.change)
	c.feeColumn.Add(&c.feeColumn, s.fee)
	if m.fee {
		c.feeRows.Sub(&c.feeRows, s.change)
	}
}

// addSummary counts a row that is no transaction. If it states the opening or closing balance, the
// running balance must agree.
func (t *totals) addSummary(r Row) {
	t.summaries++
	if !balanceRow.MatchString(r.Text("reference")) || r.Text("balance") == "" || r.Table.Has("currency") && r.Text("currency") == "" {
		t.findBalances(r)
		return
	}
	balance, _ := r.Amount("balance", "", r.scale())
	t.follow(r, t.of(r, balance), step{change: new(big.Rat), fee: new(big.Rat)})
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

// closingBalance is the sum of all accounts, or nil if one of them is unknown.
func (c *currencyTotals) closingBalance() *big.Rat {
	if c.closing != nil || len(c.accounts) == 0 || slices.Contains(c.accounts, nil) {
		return c.closing
	}
	sum := new(big.Rat)
	for _, balance := range c.accounts {
		sum.Add(sum, balance)
	}
	return sum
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
			return decimalText(v, scale)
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
	return b.totals.moved - len(b.Rows)
}

// Totals returns the totals of an account statement, by currency.
func (b *Statement) Totals() []types.StatementTotals { return b.totals.list() }

// Notes describes what was skipped, and the account's totals.
func (b *Statement) Notes() []string {
	notes := b.File.Notes()
	count := func(key string, n int) {
		if n > 0 {
			notes = append(notes, b.File.Say(key, "n", n))
		}
	}
	count("passed.continued", b.File.Passed.Continued)
	count("bill.other", b.otherRows())
	if t := b.totals; t != nil {
		count("bill.unsettled", t.unsettled)
		count("bill.summaries", t.summaries)
		count("bill.unread", t.unread)
		count("bill.unchecked", t.unchecked)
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
	return append(notes, b.SkippedPayouts()...)
}
