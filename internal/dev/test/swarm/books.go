package swarm

import (
	"net/http"
	"time"
)

// importStatement imports what the bank has settled today, which may include payouts whose responses were lost.
func (w *world) importStatement() {
	a := w.bank.account()
	address := "http://" + a.address + "/statements/" + time.Now().UTC().Format(time.DateOnly)
	statement := w.send(&http.Client{Transport: direct}, "GET", address, "", "Authorization", "Bearer "+a.token)
	w.need(statement.ok())
	w.statement = w.unique("S")
	w.note("%s", w.statement)
	w.mustCLI("statement", "import", w.write(w.statement+".csv", statement.body), "--rail", "http", "--id", w.statement)
}

func (w *world) withdrawStatement() {
	w.need(w.statement != "")
	w.note("%s", w.statement)
	w.mustCLI("statement", "withdraw", w.statement, "--why", "the wrong file")
	w.statement = ""
}

// readReport adds up a grouping. Payments arrive meanwhile, so the sum lies between what was PAID
// before and after; finish compares that with the bank.
func (w *world) readReport() {
	s, by := pick(w.dice, w.shops...), pick(w.dice, "month", "day", "reason", "requested_by", "item", "customer", "rule")
	paid := func() (sum cents) {
		for _, r := range w.requests {
			if r.order.shop == s && r.Status == "PAID" {
				sum += r.amount
			}
		}
		return sum
	}
	type group struct{ Booked struct{ Net money } }
	before, sum := paid(), cents(0)
	for _, g := range decode[struct{ Groups []group }](w, w.must(s.owner, s.route("GET", "/statistics?by="+by), nil).body).Groups {
		sum += g.Booked.Net.Amount
	}
	w.note("%s by %s: %s", s.id, by, sum)
	if w.observe(); sum < before || sum > paid() {
		w.broke(consumersAgree, nil, "the report by "+by+" does not add up", "it has %s; %s was paid before, and %s after", sum, before, paid())
	}
}
