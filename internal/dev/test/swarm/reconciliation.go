package swarm

import (
	"fmt"
	"slices"
	"time"
)

type bankReconciliation struct {
	Reconciled     bool
	Statement      money
	Items, Unknown []struct{ ID string }
}

// reconcileBank has an accountant explain the sales and charges of some days before the first payout.
// One day's statement is late, and the last days are quiet.
func (w *world) reconcileBank(b *bank) {
	changes := []cents{500_00, pick[cents](w.dice, 0, 40_00), -30_00, pick[cents](w.dice, 0, 70_00), 0}
	const late = 2
	days, balances, tables := make([]string, len(changes)), map[string]cents{}, map[string]string{}
	var balance cents
	for i, change := range changes {
		days[i] = time.Date(w.began.Year(), w.began.Month()-1, 10+i, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
		balance += change
		balances[days[i]] = balance
		if change != 0 {
			tables[days[i]] = fmt.Sprintf("交易日期,摘要,借方发生额,贷方发生额,余额\n%s,往来款,%s,%s,%s\n", days[i], max(-change, 0), max(change, 0), balance)
		}
	}
	missing := tables[days[late]]
	tables[days[late]] = ""
	b.update(func() { b.accountDays = tables })
	for _, day := range days {
		w.cli("statement", "fetch", "--rail", b.rail, "--day", day)
	}
	for _, day := range days[:late+1] {
		w.explainBank(day, balances[day])
	}
	b.update(func() { tables[days[late]] = missing })
	w.mustCLI("statement", "fetch", "--rail", b.rail, "--day", days[late])
	if last := days[len(days)-1]; !w.explainBank(last, balance) {
		w.broke(booksAgree, nil, "books that agree with the bank are not reconciled", "on %s", last)
	}
}

// explainBank explains a day's open items, and reports whether it is reconciled then.
func (w *world) explainBank(day string, balance cents) bool {
	read := func() bankReconciliation {
		return decode[bankReconciliation](w, w.must(w.backend, "GET /v1/bank-reconciliation?currency=CNY&day="+day, nil).body)
	}
	r, open := read(), []string{}
	for _, it := range slices.Concat(r.Items, r.Unknown) {
		if it.ID != "" {
			open = append(open, it.ID)
		}
	}
	if len(open) > 0 {
		w.must(w.backend, "POST /v1/bank-reconciliation/decisions", object{"action": "explain", "items": open, "why": "trade", "day": day, "currency": "CNY"})
		r = read()
	}
	if r.Reconciled && r.Statement.Amount != balance {
		w.broke(booksAgree, nil, "a reconciled day has another balance than the bank", "%s has %s, want %s", day, r.Statement.Amount, balance)
	}
	return r.Reconciled
}
