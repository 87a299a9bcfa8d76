package statementfile

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"

	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// maxAccounts limits the running balances held in memory.
const maxAccounts = 1_000

// accountKey is one of a file's accounts, in one currency.
type accountKey struct{ number, currency string }

// account has the rows of an account.
type account struct {
	accountKey
	rows        []*step // as in the file; after the proof, in the order of booking
	days        map[string][]*step
	first, last time.Time // of the top and the bottom row

	feeFactor units
	closing   *units // nil if unknown
	ambiguous bool   // another closing balance fits as well, so the file's order has decided
}

// account returns the account of a row; nil if there are too many.
func (t *totals) account(r Row, a cell.Amount) *account {
	key := accountKey{cmp.Or(r.Text("own_account"), t.number), r.Cell("currency").Currency()}
	if _, known := domain.Currency(a.Currency).Scale(); known {
		key.currency = a.Currency
	} else if _, known := domain.Currency(key.currency).Scale(); !known {
		key.currency = ""
	}
	if t.number = key.number; t.byKey[key] == nil {
		if len(t.accounts) == maxAccounts {
			r.Fault("own_account", fault.New("statement.accounts", "most", strconv.Itoa(maxAccounts)))
			return nil
		}
		t.byKey[key] = &account{accountKey: key, days: map[string][]*step{}}
		t.accounts = append(t.accounts, t.byKey[key])
	}
	return t.byKey[key]
}

// BalanceCheck, among the ignored headings of a mapping, turns off every balance check.
const BalanceCheck = "balance"

// ignoresBalances reports whether the mapping ignores BalanceCheck or the file's balance column.
func ignoresBalances(in *importer.Table) bool {
	return slices.ContainsFunc([]*columns.Layout{in.Mapping, in.Layout}, func(l *columns.Layout) bool {
		return l != nil && slices.ContainsFunc(l.Ignored, func(heading string) bool {
			name := columns.Fold(heading)
			return name == BalanceCheck || name == "ntryamt" || balanceHeading.MatchString(name) && !in.Has("balance")
		})
	})
}

const balanceLabels = `(?i:(期初[余餘][额額]|(?:opening|beginning) balance)|期末[余餘][额額]|(?:closing|ending) balance)`

var (
	balanceRow    = regexp.MustCompile(`^` + balanceLabels + `[:：]?$`)
	labeledAmount = regexp.MustCompile(balanceLabels + `[:：\s]*(\S*[0-9][.,][0-9]{2})(?:[\s元]|$)`)
)

// statedBalance is an opening or closing balance outside a table's transactions.
type statedBalance struct {
	value units
	line  int
	count int // more than one are those of pages or accounts, which rows cannot be assigned to
}

// findBalances notes the balances that a skipped row states.
func (t *totals) findBalances(r Row) {
	for _, found := range labeledAmount.FindAllStringSubmatch(r.allText(), -1) {
		if a, err := r.Table.AmountIn(found[2]); err == nil {
			t.state(found[1] != "", a, r.Line)
		}
	}
}

func (t *totals) state(opening bool, a cell.Amount, line int) {
	stated := &t.closing
	if opening {
		stated = &t.opening
	}
	if value, ok := unitsOf(a); ok && !t.off {
		*stated = statedBalance{value, line, stated.count + 1}
	}
}

// prove decides which rows moved money, and records an error for each account whose rows do not add
// up to its balances.
func (t *totals) prove(file *importer.Table) {
	if len(t.accounts) == 0 && t.closing.count == 1 { // a period without transactions
		t.accounts = []*account{{}}
	}
	if len(t.accounts) > 1 || len(t.leftOut) > 0 || t.closing.count != 1 {
		t.opening.count, t.closing.count = 0, 0
	}
	t.feeFactors = []units{0}
	if file.Has("fee") && !file.Has("balance_change") {
		t.feeFactors = []units{0, 1, -1}
		if strings.HasPrefix(file.Layout.Name, "paypal-") { // Net is Gross plus Fee
			t.feeFactors = []units{1, 0, -1}
		}
	}
	for _, a := range t.accounts {
		a.weighStatuses()
		a.putOldestFirst()
		if d := t.proveAccount(a); d != nil {
			code := "statement.balance"
			if t.fitsSwapped(a) {
				code = "statement.balance_swapped"
			}
			file.AddMistake(balanceMistake(code, d.line, file.Heading("balance"), d.stated.text(2), d.computed.text(2)))
		}
		for _, s := range a.rows {
			t.count(s)
		}
	}
}

// weighStatuses lets a debit and its return count together, and keeps a repeated row from passing as
// one that moved nothing.
func (a *account) weighStatuses() {
	waiting, copies := map[units][]*step{}, map[uint64]int{}
	for _, s := range a.rows {
		if copies[s.content]++; !s.returned {
			continue
		}
		if other := waiting[-s.change]; len(other) > 0 {
			s.doubtful, other[0].doubtful, waiting[-s.change] = false, false, other[1:]
		} else {
			waiting[s.change] = append(waiting[s.change], s)
		}
	}
	for _, s := range a.rows {
		if other := waiting[-s.change]; len(other) > 0 && s.change < 0 && !s.doubtful && !s.returned { // only the return is marked
			other[0].doubtful, waiting[-s.change] = false, other[1:]
		}
		s.mayRest = s.doubtful || s.content != 0 && copies[s.content] == 1
	}
}

func (a *account) putOldestFirst() {
	if a.first.After(a.last) {
		slices.Reverse(a.rows)
		for _, rows := range a.days {
			slices.Reverse(rows)
		}
	}
}

// fitsSwapped reports whether the balances would fit if every debit were a credit and vice versa.
func (t *totals) fitsSwapped(a *account) bool {
	mirror := &account{days: map[string][]*step{}, first: a.first, last: a.last}
	mirrored := make(map[*step]*step, len(a.rows))
	for _, s := range a.rows {
		opposite := *s
		opposite.change = -s.change
		mirrored[s] = &opposite
		mirror.rows = append(mirror.rows, &opposite)
	}
	for day, rows := range a.days {
		for _, s := range rows {
			mirror.days[day] = append(mirror.days[day], mirrored[s])
		}
	}
	return t.proveAccount(mirror) == nil
}

func (t *totals) proveAccount(a *account) (d *difference) {
	days := [][]*step{a.rows}
	for _, day := range slices.Sorted(maps.Keys(a.days)) {
		days = append(days, a.days[day])
	}
	for _, factor := range t.feeFactors {
		p := prover{feeFactor: factor, dated: !a.first.Equal(a.last)}
		byDay := t.read(a, p, days[1:])
		// A bank may book a row after one with a later date.
		if p.asFiled = true; byDay == nil || t.read(a, p, days[:1]) == nil {
			return nil
		}
		d = cmp.Or(d, byDay)
	}
	return d
}

// read gives the account the best reading of its days, if any fits.
func (t *totals) read(a *account, p prover, days [][]*step) *difference {
	openings, known := p.openings(days), true
	if t.opening.count == 1 {
		openings = []units{t.opening.value}
	} else if openings == nil {
		_, _, net := p.split(a.rows)
		openings, known = []units{t.closing.value - net}, t.closing.count == 1
	}
	fit, d := p.follow(days, openings)
	if d == nil && t.closing.count == 1 {
		d = &difference{t.closing.line, t.closing.value, fit[0].closing}
		fit = slices.DeleteFunc(fit, func(r *reading) bool { return r.closing != t.closing.value })
	}
	if len(fit) == 0 {
		return d
	}
	if known {
		a.closing, a.ambiguous = new(fit[0].closing), len(fit) > 1 && fit[0].cost == fit[1].cost
	}
	a.rows, a.feeFactor = nil, p.feeFactor
	for r := fit[0]; r.before != nil; r = r.before {
		p.walk(r) // other readings have marked the rows since
		a.rows = append(a.rows, reversed(r.rows)...)
	}
	slices.Reverse(a.rows)
	return nil
}

func balanceMistake(code string, line int, heading, stated, computed string) sheet.Mistake {
	return sheet.Mistake{Line: line, Col: 1, Column: heading, Err: fault.New(code, "stated", stated, "computed", computed)}
}
