package swarm

import (
	"fmt"
	"time"
)

// importStatement imports what a bank has settled today, which may include payouts whose responses were lost.
func (w *world) importStatement() {
	id := w.importDay(pick(w.dice, w.banks...).account(), w.calendar.now().UTC().Format(time.DateOnly))
	w.need(id != "")
	w.statement = id
}

// importAllStatements overlaps those that the ledger has, which must add nothing.
func (w *world) importAllStatements() {
	for _, b := range w.banks {
		for _, a := range b.accounts {
			w.importDay(a, allDays)
		}
	}
	w.observe()
	w.judgePayments()
}

// importDay returns the statement's ID, or nothing if the account has none.
func (w *world) importDay(a *bankAccount, day string) (id string) {
	var table string
	a.bank.update(func() { table = a.statement(day) })
	if table == "" {
		return ""
	}
	id = w.unique("S")
	w.note("%s of %s", id, a.bank.rail)
	w.mustCLI("statement", "import", w.write(id+".csv", table), "--rail", a.bank.rail, "--id", id)
	return id
}

func (w *world) withdrawStatement() {
	w.need(w.statement != "")
	w.note("%s", w.statement)
	w.mustCLI("statement", "withdraw", w.statement, "--why", "the wrong file")
	w.statement = ""
}

// importWrongFile imports a return that never happened, and withdraws the file.
func (w *world) importWrongFile() {
	r := w.payout(func(r *request) bool { return r.Status == "PAID" && bankPaid(r) && !r.unsure })
	t, id := r.transfer, w.unique("S")
	line := func(outcome transferState) string {
		return fmt.Sprintf("%s,%s,%s,CNY,%s,%s\n", t.Reference, outcome, t.Amount, t.ID, t.at.UTC().Format(time.RFC3339))
	}
	table := "reference,outcome,amount,currency,rail_id,settled_at\n" + line(statePaid) + line(stateReturned)
	w.note("%s", id)
	w.mustCLI("statement", "import", w.write(id+".csv", table), "--rail", t.from.bank.rail, "--id", id,
		"--from", t.at.UTC().Format(time.RFC3339), "--to", t.at.UTC().Add(time.Second).Format(time.RFC3339))
	w.observe()
	if r.Status != "RETURNED" {
		w.broke(booksAgree, r, "a statement's return is not booked", "the payout is %s", r.Status)
	}
	r.wrongFile = id
	w.withdrawWrongFile(r)
}

func (w *world) withdrawWrongFile(r *request) {
	w.mustCLI("statement", "withdraw", r.wrongFile, "--why", "the wrong file")
	w.observe()
	if r.Status != "PAID" {
		w.broke(booksAgree, r, "a withdrawn file's return stays", "the payout is %s", r.Status)
	}
}

// repeatWithdrawals follows a restore, whose backup may end between a wrong file and its withdrawal.
func (w *world) repeatWithdrawals() {
	for _, r := range w.requests {
		if r.wrongFile != "" && r.Status == "RETURNED" && bankPaid(r) {
			w.note("%s is withdrawn again", r.wrongFile)
			w.withdrawWrongFile(r)
		}
	}
}

func (w *world) sum(s *shop, counts func(*request) bool) (sum cents) {
	for _, r := range w.requests {
		if r.order.shop == s && counts(r) {
			sum += r.amount
		}
	}
	return sum
}

// readReport adds up a grouping. Payments and returns arrive meanwhile, so the records before and
// after only limit the sum; finish compares those with the banks.
func (w *world) readReport() {
	s, by := pick(w.dice, w.shops...), pick(w.dice, "month", "day", "reason", "requested_by", "item", "customer", "rule")
	returned := func(r *request) bool { return r.Status == "RETURNED" }
	paid := func(r *request) bool { return r.Status == "PAID" || returned(r) }
	paidBefore, returnedBefore := w.sum(s, paid), w.sum(s, returned)
	type group struct{ Booked struct{ Net money } }
	var sum cents
	for _, g := range decode[struct{ Groups []group }](w, w.must(s.owner, s.route("GET", "/statistics?by="+by), nil).body).Groups {
		sum += g.Booked.Net.Amount
	}
	w.note("%s by %s: %s", s.id, by, sum)
	w.observe()
	least, most := paidBefore-w.sum(s, returned), w.sum(s, paid)-returnedBefore
	if sum < least || sum > most {
		w.broke(consumersAgree, nil, "the report by "+by+" does not add up", "it has %s, want %s to %s", sum, least, most)
	}
}
