package statementfile

import (
	"cmp"
	"hash/crc64"
	"maps"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/bankwords"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// totals adds up all rows of an account statement, so that it can be compared with the bank's own
// figures. Nothing is booked from them.
type totals struct {
	accounts         []*account // in the order of the file
	byKey            map[accountKey]*account
	opening, closing statedBalance
	off              bool            // balances are not checked
	feeFactors       []units         // that the file may have; see prover
	unnamed          bool            // see label
	leftOut          map[string]bool // numbers of the accounts that were not read

	// Some banks write each date and account only once.
	day, number string
	first, last datedRow // the earliest and the latest row

	// Each row is counted in one of these.
	moved     int // transactions, including those of payouts
	unsettled int // pending, failed, memos and those without an amount
	summaries int // see isSummary
	unread    int // the amount, direction or status is unclear

	unchecked int // rows whose balance is unreadable
	steps     int
	inFooter  bool  // the row before had the headings of totals
	entry     *step // the first transaction of the latest camt entry
}

// units is an amount in hundred-thousandths, the finest that providers write.
type units int64

const unitDecimals = 5

func unitsOf(a cell.Amount) (units, bool) {
	whole, fraction, _ := strings.Cut(importer.ShortAmount(a.Text), ".")
	if len(fraction) > unitDecimals {
		return 0, false
	}
	n, err := strconv.ParseInt(whole+fraction+strings.Repeat("0", unitDecimals-len(fraction)), 10, 64)
	if a.Negative {
		n = -n
	}
	return units(n), err == nil
}

func (u units) text(scale int) string { return decimalText(big.NewInt(int64(u)), scale) }

// decimalText writes a number of units with at least scale decimals.
func decimalText(n *big.Int, scale int) string {
	v := new(big.Rat).SetFrac(n, big.NewInt(100_000))
	digits, _ := v.FloatPrec()
	return v.FloatString(max(scale, digits))
}

// units reads an optional amount.
func (r Row) units(field string) (u units, ok bool) {
	if r.Text(field) == "" {
		return 0, false
	}
	a, err := r.Amount(field, "", r.scale())
	if u, ok = unitsOf(a); !ok || err != nil {
		return 0, false
	}
	return u, true
}

var subtotalLabel = regexp.MustCompile(`(?i)^(?:[本当當]?[日月页頁期年]?[小合总總累][计計]|(?:daily |monthly |page |sub-?)?totals?)[:：]?$`)

// isSubtotal reports whether a row is labelled as one. A sender can type such a remark too, so a
// balance overrules it.
func (r Row) isSubtotal() bool {
	return subtotalLabel.MatchString(r.Text("reference")) || subtotalLabel.MatchString(r.Text("kind"))
}

// isSummary reports whether a row only states a balance, or has no date, like the bank's own
// totals. One amount with a balance is a transaction: some banks write each date only once.
func (r Row) isSummary() bool {
	date := r.Text("settled_at")
	if !r.Table.Has("settled_at") || strings.ContainsFunc(date, unicode.IsDigit) {
		return balanceRow.MatchString(r.Text("reference")) && (r.Text("balance") == "" || r.blank("out") == r.blank("in") && r.blank("amount")) ||
			r.isSubtotal() && !r.blank("out") && !r.blank("in") || strings.ContainsAny(date, "计計笔筆")
	}
	oneAmount := r.blank("out") != r.blank("in") || !r.blank("amount")
	return date != "" || r.isSubtotal() || !oneAmount || r.Text("balance") == "" && r.Text("balance_change") == ""
}

var figure = regexp.MustCompile(`^[-+¥￥]?[0-9,.]*[元笔筆]?$`)

// isFooter recognizes the headings of a table of totals, and the row of figures below them.
func (t *totals) isFooter(r Row) bool {
	if text := r.allText(); !strings.ContainsFunc(text, unicode.IsDigit) {
		t.inFooter = bankwords.Total.In(text)
		return t.inFooter
	}
	below := t.inFooter
	t.inFooter = false
	return below && !slices.ContainsFunc(r.Cells, func(c cell.Cell) bool {
		text, _ := c.Said()
		return !figure.MatchString(text)
	})
}

// add counts a row, and returns its step if it may have moved money. used is true if it is a line of a payout.
func (t *totals) add(r Row, m movement, used bool) *step {
	if !used && r.isSummary() {
		t.addSummary(r)
		return nil
	}
	change, moved := m.amount, m.outcome != "" && m.outcome != domain.LineFailed
	if r.Text("balance_change") != "" && (moved || !m.unsettled) {
		change, m.err = r.Amount("balance_change", "", r.scale())
	}
	s := &step{isFee: m.fee, returned: m.returned, subtotal: r.isSubtotal() && !used || balanceRow.MatchString(r.Text("reference"))}
	var readable bool
	s.change, readable = unitsOf(change)
	s.doubtful = m.unsettled && m.field != "status" || s.subtotal // an unknown status says nothing
	wall := t.date(r, !s.subtotal)
	switch {
	case m.memo:
		t.unsettled++
		return nil
	case !used && (!readable || m.err != nil && (t.off || r.Text("balance") == "")):
		t.unread++
		return nil
	}
	if s.fee, _ = r.units("fee"); r.Text("status") != "" {
		s.content = crc64.Checksum([]byte(r.allText()), crc64.MakeTable(crc64.ECMA))
	}
	if moved && r.Table.Layout.Name == "bank-statement" {
		t.shareEntry(s, m.amount, r.Text("currency") == change.Currency)
	}
	if t.steps++; t.steps <= maxMovements {
		s.detail = detailOf(r, m, s, t.day)
	}
	s.empty = s.change == 0 && !moved
	t.follow(r, change, s, wall)
	return s
}

// shareEntry gives each transaction of a camt batch its part of the entry's amount, which comes with
// the first, so that each payout is matched by its own number.
func (t *totals) shareEntry(s *step, amount cell.Amount, sameCurrency bool) {
	if s.change != 0 {
		t.entry = s
	} else if first := t.entry; first != nil && sameCurrency {
		s.change, _ = unitsOf(amount)
		if first.change -= s.change; first.fee != 0 && first.detail != nil {
			first.detail.charges -= s.change
		}
	}
}

// follow adds a step to its account.
func (t *totals) follow(r Row, amount cell.Amount, s *step, wall time.Time) {
	if s.line = int32(r.Line); !t.off && r.Text("balance") != "" {
		if s.balance, s.shown = r.units("balance"); !s.shown {
			t.unchecked++
		}
	}
	if !s.shown && (s.empty || s.doubtful && !s.returned) { // nothing can show that it moved money
		t.count(s)
	} else if a := t.account(r, amount); a != nil {
		a.rows, a.days[t.day] = append(a.rows, s), append(a.days[t.day], s)
		a.first, a.last = cmp.Or(a.first, wall), cmp.Or(wall, a.last)
	}
}

func (t *totals) count(s *step) {
	switch {
	case s.moved && !s.empty:
		t.moved++
	case s.subtotal:
		t.summaries++
	default:
		t.unsettled++
	}
}

// addSummary counts a row that is no transaction. If it states the opening or closing balance, the
// running balance must agree.
func (t *totals) addSummary(r Row) {
	label := balanceRow.FindStringSubmatch(r.Text("reference"))
	balance, err := r.Amount("balance", "", r.scale())
	if label == nil || err != nil || r.Table.Has("currency") && r.Text("currency") == "" {
		t.summaries++
		t.findBalances(r)
		return
	}
	opening := label[1] != "" // which may be dated the day before the period
	t.state(opening, balance, r.Line)
	if wall := t.date(r, !opening); wall.IsZero() {
		t.summaries++
	} else {
		t.follow(r, balance, &step{subtotal: true, empty: true}, wall)
	}
}

// addClosingBalance notes a balance that camt or MT940 states. Their reader has checked it.
func (t *totals) addClosingBalance(r Row) {
	amount, err := r.Amount("balance_change", "", 2)
	if balance, ok := unitsOf(amount); ok && err == nil && !t.off {
		if a := t.account(r, amount); a != nil {
			t.date(r, true)
			a.closing = new(*cmp.Or(a.closing, new(units)) + balance)
		}
	}
}

// list returns the totals by currency. t may be nil.
func (t *totals) list() []types.StatementTotals {
	all, byCurrency := []types.StatementTotals{}, map[string][]*account{}
	if t == nil {
		return all
	}
	for _, a := range t.accounts {
		byCurrency[a.currency] = append(byCurrency[a.currency], a)
	}
	for _, currency := range slices.Sorted(maps.Keys(byCurrency)) {
		all = append(all, totalsOf(currency, byCurrency[currency]))
	}
	return all
}

func totalsOf(currency string, accounts []*account) types.StatementTotals {
	var debits, credits, feeRows, feeColumn, closing, term big.Int
	add := func(sum *big.Int, u units) { sum.Add(sum, term.SetInt64(int64(u))) }
	for _, a := range accounts {
		add(&closing, *cmp.Or(a.closing, new(units)))
		for _, s := range a.rows {
			if !s.moved {
				continue
			}
			add(&debits, max(-s.change, 0))
			add(&credits, max(s.change, 0))
			if add(&feeColumn, s.fee); s.isFee {
				add(&feeRows, -s.change)
			}
		}
	}
	scale, _ := domain.Currency(cmp.Or(currency, "CNY")).Scale()
	fees := feeRows.Add(&feeRows, feeColumn.Abs(&feeColumn)) // providers differ in the column's sign
	out := types.StatementTotals{Currency: currency, Debits: decimalText(&debits, scale), Credits: decimalText(&credits, scale), Fees: decimalText(fees, scale)}
	if !slices.ContainsFunc(accounts, func(a *account) bool { return a.closing == nil || a.ambiguous }) {
		out.ClosingBalance = decimalText(&closing, scale)
	}
	return out
}

// otherRows counts the transactions that are not about payouts.
func (b *Statement) otherRows() int {
	if b.totals == nil {
		return b.File.Rows - len(b.Rows)
	}
	n := b.totals.moved
	for _, r := range b.Rows {
		if r.step.moved {
			n--
		}
	}
	return n
}

// unlistedReturns counts the returns without a payout number in a file that the bank reconciliation does not use.
func (b *Statement) unlistedReturns() (n int) {
	if b.coverage("") != nil {
		return 0
	}
	for _, a := range b.totals.accounts {
		for _, s := range a.rows {
			d := s.detail
			if !s.moved || d == nil || d.payout != "" || d.feeOf != "" {
				continue
			}
			saysSentBack := s.change > 0 && bankwords.SentBack.In(d.text) && !bankwords.ShopsOwn.In(d.text)
			if d.returned || saysSentBack {
				n++
			}
		}
	}
	return n
}

// Totals returns the totals of an account statement, by currency.
func (b *Statement) Totals() []types.StatementTotals { return b.totals.list() }

// Notes describes what was skipped, and the account's totals.
func (b *Statement) Notes() []string { return b.notes(b.Totals()) }

// Remarks is Notes without the totals, for a caller that shows them itself.
func (b *Statement) Remarks() []string { return b.notes(nil) }

func (b *Statement) notes(totals []types.StatementTotals) []string {
	notes := b.File.Notes()
	if b.gapAfter != "" {
		notes = append(notes, b.File.Say("bill.gap", "day", b.gapAfter))
	}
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
		count("bill.to_pair", b.ToPair)
		count("bill.returns", b.unlistedReturns())
		if t.off {
			notes = append(notes, b.File.Say("bill.balances_off"))
		} else if !b.IsTradeBill() && b.coverage("") == nil {
			notes = append(notes, b.File.Say("bill.no_balance"))
		}
	}
	for _, t := range totals {
		money := func(amount string) string {
			return strings.TrimSpace(t.Currency + " " + amount)
		}
		key := "bill.totals"
		if t.ClosingBalance != "" {
			key = "bill.totals_balance"
		}
		notes = append(notes, b.File.Say(key, "debits", money(t.Debits), "credits", money(t.Credits), "fees", money(t.Fees), "balance", money(t.ClosingBalance)))
	}
	if b.totals != nil && len(b.totals.leftOut) > 0 {
		notes = append(notes, b.File.Say("bill.other_accounts", "accounts", masked(slices.Sorted(maps.Keys(b.totals.leftOut)))))
	}
	return append(notes, b.describeSkipped(skippedListed)...)
}
