package api

import (
	"encoding/json"
	"maps"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// A statement ends payouts whose outcome was not known and opens breaks; a rail's word
// on something else than it was given records nothing.
func TestOutcomes(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	submit := func(order string) string {
		no := w.submitted(order, "sandbox")
		w.process(domain.RecordUnknown{Payout: no}, "unknown "+no)
		return no
	}

	const rail = "processor::sandbox"
	no := submit("o1")
	told := func(token, path string, c types.RailCallback, key string) reply {
		return w.send(token, "POST", "/v1/rails/"+path+"/callbacks", c, "Idempotency-Key", key)
	}
	good := types.RailCallback{Reference: no, Outcome: "paid", Money: cny("12.30"), Payee: "buyer-o1", RailID: "r-1"}
	for name, change := range map[string]func(*types.RailCallback){
		"amount": func(c *types.RailCallback) { c.Money.Amount = "12.31" }, "currency": func(c *types.RailCallback) { c.Money.Currency = "USD" },
		"payee": func(c *types.RailCallback) { c.Payee = "buyer-o2" },
	} {
		c := good
		change(&c)
		w.refusedWith(told(rail, "sandbox", c, name), 422, "PAYMENT_DIFFERS")
	}
	w.refusedWith(told(rail, "other", good, "x"), 403, "RAIL_FORBIDDEN")
	w.refusedWith(told("processor::other", "other", good, "x"), 404, "NOT_FOUND")
	w.refusedWith(told(rail, "sandbox", types.RailCallback{Reference: "P9", Outcome: "paid", Money: cny("1.00")}, "x"), 404, "NOT_FOUND")
	first := w.want(told(rail, "sandbox", good, "call-1"), 200, nil)
	again := w.want(told(rail, "sandbox", good, "call-1"), 200, nil)
	if plain(first.body) != plain(again.body) || again.Header.Get("Idempotency-Replayed") != "true" {
		t.Errorf("a call that comes twice:\n%s\n%s", first.body, again.body)
	}
	status := func(no string) string {
		var p types.Payout
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts/"+no, nil), 200, &p)
		return p.Status
	}
	if got := status(no); got != "PAID" {
		t.Errorf("after the call it is %s", got)
	}
	w.order("o4")
	var gone types.PayoutReceipt
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("1.00"), Reason: "shipping", OrderNo: "o4"}, "Idempotency-Key", "o4"), 201, &gone)
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts/"+gone.PayoutNo+":cancel", types.Deed{}, "Idempotency-Key", "o4c"), 200, nil)
	late := types.RailCallback{Reference: gone.PayoutNo, Outcome: "failed", Money: cny("1.00")}
	w.refusedWith(told(rail, "sandbox", late, "late"), 404, "NOT_FOUND")
	late.Outcome = "paid"
	w.want(told(rail, "sandbox", late, "late"), 200, nil)
	if got := status(gone.PayoutNo); got != "PAID" {
		t.Errorf("cancelled, and paid all the same: %s", got)
	}
	told(rail, "sandbox", types.RailCallback{Reference: no, Outcome: "failed", Money: cny("12.30")}, "contradiction")
	var early types.Breaks
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/breaks", nil), 200, &early)
	found := map[string]int{}
	for _, b := range early.Breaks {
		found[b.Kind+" "+b.PayoutNo]++
		w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/breaks/"+b.Break+":close", types.BreakClose{Resolution: "rail_corrected"}), 200, nil)
	}
	if want := map[string]int{"AMOUNT_DIFFERS " + no: 1, "CURRENCY " + no: 1, "RECORD_DIFFERS " + no: 1, "STATE_DIFFERS " + no: 1, "STATE_DIFFERS " + gone.PayoutNo: 1}; !maps.Equal(found, want) {
		t.Errorf("the breaks are %v, want %v", found, want)
	}
	byHand, byLine := submit("o2"), submit("o3")
	w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/payouts/"+byHand+":resolve", types.Outcome{Outcome: "failed", Evidence: "letter"}, "Idempotency-Key", "h"), 200, nil)
	if got := status(byHand); got != "FAILED" {
		t.Errorf("resolved by hand it is %s", got)
	}
	day := clocktest.Now().UTC()
	statement := types.StatementImport{
		Statement: "s-1", Rail: "sandbox", From: day.Add(-time.Hour), To: day.Add(time.Hour), Lines: []types.StatementLine{
			{Reference: byLine, Money: cny("12.30"), Outcome: "paid"}, {Reference: "P-NOT-OURS", Money: cny("1.00"), Outcome: "paid"},
		},
	}
	var result types.StatementResult
	w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/statements", statement, "Idempotency-Key", "st"), 201, &result)
	kinds := map[string]string{}
	for _, b := range result.Breaks {
		kinds[b.Reference] = b.Kind
	}
	if result.Resolved != 1 || status(byLine) != "PAID" || kinds["P-NOT-OURS"] != domain.BreakMissingHere || kinds[no] != domain.BreakMissingThere || kinds[gone.PayoutNo] != domain.BreakMissingThere || len(kinds) != 3 {
		t.Errorf("%+v, %s", result, status(byLine))
	}
	var breaks types.Breaks
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/breaks", nil), 200, &breaks)
	if len(breaks.Breaks) != 3 {
		t.Fatalf("%+v", breaks)
	}
	w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/breaks/"+breaks.Breaks[0].Break+":close", types.BreakClose{Resolution: "written_off"}), 200, nil)
	var statements types.Statements
	w.want(w.send(asAuditor, "GET", "/v1/merchants/m1/statements", nil), 200, &statements)
	if len(statements.Statements) != 1 || statements.Statements[0].Breaks != 3 || statements.Statements[0].Lines != 2 {
		t.Errorf("%+v", statements)
	}
	var stats types.Statistics
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/statistics?by=reason", nil), 200, &stats)
	if len(stats.Groups) != 1 || stats.Groups[0].Group != "shipping" || stats.Groups[0].Paid.Count != 3 || stats.Groups[0].Failed.Sum != types.Sum(cny("12.30")) {
		t.Errorf("%+v", stats)
	}
}

// A rail's word counts as well where the payee that it names was erased meanwhile: nobody can
// compare them any more, and the money went out.
func TestOutcomeOfAnErasedPayee(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	no := w.submitted("o1", "sandbox")
	var p struct {
		Data struct {
			Payee string `json:"payee"`
		} `json:"data"`
	}
	if err := json.Unmarshal(w.want(w.send(asAuditor, "GET", "/v1/merchants/m1/events?type=PayoutSubmitted", nil), 200, nil).body, &p); err != nil || p.Data.Payee == "" {
		t.Fatalf("%v: %+v", err, p)
	}
	if err := w.vault.Erase(t.Context(), p.Data.Payee); err != nil { // earlier releases did not wait for the outcome
		t.Fatal(err)
	}
	told := types.RailCallback{Reference: no, Outcome: "paid", Money: cny("12.31"), Payee: "buyer-o1", RailID: "r-1"}
	w.refusedWith(w.send("processor::sandbox", "POST", "/v1/rails/sandbox/callbacks", told, "Idempotency-Key", "other"), 422, "PAYMENT_DIFFERS")
	told.Money = cny("12.30")
	w.want(w.send("processor::sandbox", "POST", "/v1/rails/sandbox/callbacks", told, "Idempotency-Key", "paid"), 200, nil)
	var now types.Payout
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts/"+no, nil), 200, &now)
	if now.Status != "PAID" {
		t.Errorf("the rail paid it, and it is %s", now.Status)
	}
}
