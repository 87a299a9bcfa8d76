package importer

import (
	"cmp"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/internal/format/sheet"
	"github.com/amends-ledger/amends/internal/format/sheet/fault"
)

// maxAccounts limits the running balances held in memory.
const maxAccounts = 1_000

// account is one of a file's accounts, in one currency.
type account struct {
	number   string
	currency *currencyTotals
}

// follow adds a row to the running balance of its account.
func (t *totals) follow(r Row, c *currencyTotals, s step) {
	if r.Text("balance") != "" {
		if a, err := r.Amount("balance", "", r.scale()); err == nil {
			s.balance = decimal(a)
			_, s.at, _ = r.Time("settled_at", time.UTC)
		} else {
			t.unchecked++
		}
	}
	if s.line = r.Line; s.optional && s.balance == nil {
		return
	}
	key := account{r.Text("own_account"), c}
	if t.running[key] == nil {
		if len(t.accounts) == maxAccounts {
			r.fault("own_account", fault.New("statement.accounts", "most", strconv.Itoa(maxAccounts)))
			return
		}
		t.running[key], t.accounts = newRunningBalance(r.Table.Has("fee") && !r.Table.Has("balance_change")), append(t.accounts, key)
	}
	t.running[key].add(s)
}

const balanceLabels = `(?i:(期初[余餘][额額]|(?:opening|beginning) balance)|期末[余餘][额額]|(?:closing|ending) balance)`

var (
	balanceRow    = regexp.MustCompile(`^` + balanceLabels + `[:：]?$`)
	labeledAmount = regexp.MustCompile(balanceLabels + `[:：\s]*(\S*[0-9][.,][0-9]{2})(?:[\s元]|$)`)
)

// statedBalance is an opening or closing balance outside a table's transactions.
type statedBalance struct {
	value *big.Rat
	line  int
	count int // more than one are those of pages or accounts, which rows cannot be assigned to
}

// findBalances notes the balances that a skipped row states.
func (t *totals) findBalances(r Row) {
	for _, found := range labeledAmount.FindAllStringSubmatch(r.allText(), -1) {
		stated := &t.closing
		if found[1] != "" {
			stated = &t.opening
		}
		if a, err := r.Table.AmountIn(found[2]); err == nil {
			*stated = statedBalance{decimal(a), r.Line, stated.count + 1}
		}
	}
}

// prove records an error for each account whose transactions do not add up to its balances, and
// completes the totals of the others.
func (t *totals) prove(file *Table) {
	report := func(d *difference, heading string) {
		file.AddMistake(balanceMistake(d.line, heading, decimalText(d.stated, 2), decimalText(d.computed, 2)))
	}
	if len(t.accounts) == 0 && t.closing.count == 1 { // a period without transactions
		key := account{currency: &currencyTotals{}}
		t.byCurrency[""], t.running[key], t.accounts = key.currency, newRunningBalance(false), []account{key}
	}
	for _, a := range t.accounts {
		fit, d := t.running[a].finish()
		if len(fit) == 0 {
			report(d, file.Heading("balance"))
			continue
		}
		closing := fit[0].closing()
		if closing != nil && slices.ContainsFunc(fit, func(r *reading) bool { return r.closing().Cmp(closing) != 0 }) {
			closing = nil
		}
		if len(t.accounts) == 1 && t.closing.count == 1 {
			closing = t.closing.value
			if !slices.ContainsFunc(fit, func(r *reading) bool { return t.compareStated(r) == nil }) {
				report(t.compareStated(fit[0]), "")
			}
		}
		t.newestFirst = t.newestFirst || fit[0].newestFirst
		c := a.currency
		c.debits.Add(&c.debits, &fit[0].optional.debits)
		c.credits.Add(&c.credits, &fit[0].optional.credits)
		c.accounts = append(c.accounts, closing)
	}
}

// compareStated compares a reading with the stated closing balance.
func (t *totals) compareStated(r *reading) *difference {
	computed := cmp.Or(r.closing(), t.closing.value)
	if t.opening.count == 1 {
		computed = new(big.Rat).Add(t.opening.value, &r.net)
	}
	if computed.Cmp(t.closing.value) == 0 {
		return nil
	}
	return &difference{t.closing.line, t.closing.value, computed}
}

// balanceMistake names the column, if any, that can be ignored to turn the check off.
func balanceMistake(line int, heading, stated, computed string) sheet.Mistake {
	return sheet.Mistake{Line: line, Col: 1, Column: heading, Err: fault.New("statement.balance", "stated", stated, "computed", computed, "heading", heading)}
}
