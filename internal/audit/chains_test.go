package audit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
)

// chainTale has a policy under which a second payout on an order or for a customer is over two limits,
// and a duplicate. The window of its order closes on 7 March.
func chainTale() *tale {
	w := newTale()
	w.say("platform", "PolicyAdopted", `{"name":"p","version":2,"policy":{"order_count_max":1,"customer_count_max":1,"customer_count_days":900,`+
		`"duplicate_minutes":10,"order_window_days":15,"return_days":30,"sms_exempt_max":{"amount":"20.00","currency":"CNY"}}}`)
	return w
}

// oneCommand joins the last n events into one command.
func (w *tale) oneCommand(n int) {
	command := w.all[len(w.all)-n:]
	for i := range command {
		count := ""
		if i == 0 {
			count = fmt.Sprintf(`,"events":%d`, n)
		}
		command[i].ID = domain.Meta{ID: command[0].ID}.EventID(i)
		command[i].Meta = []byte(strings.Replace(string(command[i].Meta), `,"events":1`, count, 1))
	}
}

func (w *tale) pending(no, terms string) {
	w.exempt(boss, no, "5.00", terms)
	w.submit(no, "5.00")
}

func (w *tale) failed(no, terms string) {
	w.pending(no, terms)
	w.outcome("PayoutFailed", no, "5.00", `,"code":"X"`)
}

func (w *tale) replaceAt(at, old, no, terms string) {
	w.sayAt(at, boss, "PayoutRequested", `{"payout_no":"`+no+`","money":`+money("5.00")+`,"reason":"shipping","entry":"cli"`+terms+
		`,"replaces":"`+old+`","day":"`+at[:10]+`","month":"`+at[:7]+`","confirm":"exempt"}`)
	w.say(boss, "PayoutAuthorized", `{"payout_no":"`+no+`","by":"exempt"}`)
	w.say(boss, "PayoutReplaced", `{"payout_no":"`+old+`","replaced_by":"`+no+`"}`)
}

func (w *tale) replace(old, no, terms string) { w.replaceAt(morning, old, no, terms) }

// approvedReplacement submits P2 in place of P1, after an approval of one risk.
func (w *tale) approvedReplacement(risk, named string) {
	excess := `"excess":[{"rule":"REPLACEMENT_AT_RISK","name":"` + risk + `","earlier":"` + named + `"}]`
	w.request(amy, "P2", "5.00", "approval", promise+`,"replaces":"P1"`)
	w.say(amy, "ApprovalRequested", `{"payout_no":"P2",`+excess+`}`)
	w.say(amy, "PayoutReplaced", `{"payout_no":"P1","replaced_by":"P2"}`)
	w.say(boss, "PayoutApproved", `{"payout_no":"P2",`+excess+`}`)
	w.enterCode("P2")
	w.say(amy, "PayoutAuthorized", `{"payout_no":"P2","by":"sms"}`)
	w.submit("P2", "5.00")
}

func (w *tale) enterCode(no string) {
	code := `{"payout_no":"` + no + `","challenge":"` + no + `-1","attempt":1}`
	for _, event := range []string{"SMSChallengeIssued", "SMSAttempted", "SMSConfirmed"} {
		w.say(boss, event, code)
	}
}

func (w *tale) closeUnpaid(no, more string) {
	w.say(boss, "UnpaidClosed", `{"payout_no":"`+no+`"`+more+`}`)
}

// notReceived pays P1, and upholds that it did not arrive.
func (w *tale) notReceived() {
	w.paid(boss, "P1", "5.00", promise)
	w.say(boss, "DisputeOpened", `{"payout_no":"P1","dispute":"P1-D1","kind":"not_received"}`)
	w.say(boss, "DisputeResolved", `{"payout_no":"P1","dispute":"P1-D1","outcome":"upheld","still_unpaid":true}`)
}

func (w *tale) arrives(why string) {
	w.say("platform", "UnpaidClosed", `{"payout_no":"P1","instead_payout_no":"P1","arrived":true,"why":"`+why+`"}`)
}

func (w *tale) arrivesAfterItsReplacement() {
	w.notReceived()
	w.replace("P1", "P2", promise)
	w.submit("P2", "5.00")
	w.outcome("PayoutPaid", "P2", "5.00", "")
	w.arrives("a call")
}

// paidTwice pays the replacement P2, and then the failed P1.
func (w *tale) paidTwice() {
	w.failed("P1", promise)
	w.replace("P1", "P2", promise)
	w.submit("P2", "5.00")
	w.outcome("PayoutPaid", "P2", "5.00", "")
	w.outcome("PayoutPaid", "P1", "5.00", `,"after":"FAILED"`)
}

func (w *tale) breakBetween(no, other string) {
	w.say("processor", "BreakOpened", `{"payout_no":"`+no+`","break":"B1","kind":"PAID_TWICE","other_payout_no":"`+other+`"}`)
}

// quietMonths makes the checker forget what has ended.
func (w *tale) quietMonths() {
	for _, day := range []string{"2026-06-01", "2026-09-01", "2026-12-01"} {
		w.sayAt(day+"T09:00:00Z", boss, "PayoutRequested", `{"payout_no":"Q`+day+`","money":`+money("1.00")+
			`,"reason":"other","entry":"cli","day":"`+day+`","month":"`+day[:7]+`","confirm":"sms"}`)
	}
}

const (
	promise = order + customer
	inCash  = `,"why":"paid in cash"`
	april   = "2026-04-01T09:00:00Z"
)

func orderPaying(account string) string {
	return strings.Replace(promise, `"id":"o1"`, `"id":"o1","payee":"`+account+`"`, 1)
}

func TestChainsAreAllowed(t *testing.T) {
	for name, tell := range map[string]func(*tale){
		"a returned payout is no duplicate, and does not count": func(w *tale) {
			w.paid(boss, "P1", "5.00", promise)
			w.outcome("PayoutReturned", "P1", "5.00", "")
			w.replace("P1", "P2", promise)
			w.submit("P2", "5.00")
		},
		"the money turns up": func(w *tale) {
			w.notReceived()
			w.arrives("a call")
		},
		"the money turns up after its replacement": func(w *tale) {
			w.arrivesAfterItsReplacement()
			w.breakBetween("P1", "P2")
			w.oneCommand(2)
		},
		"as old as its original": func(w *tale) {
			w.failed("P1", promise)
			w.replaceAt(april, "P1", "P2", promise)
			w.outcome("PayoutExpired", "P2", "5.00", "")
			w.replaceAt(april, "P2", "P3", promise)
		},
		"every request is taken back": func(w *tale) {
			w.exempt(boss, "P1", "5.00", promise)
			w.outcome("PayoutCancelled", "P1", "5.00", "")
			w.replace("P1", "P2", promise)
			w.outcome("PayoutCancelled", "P2", "5.00", "")
		},
		"additional": func(w *tale) {
			w.say("platform", "PolicyAdopted", `{"name":"p","version":3,"policy":{"duplicate_minutes":10}}`)
			w.request(boss, "P1", "5.00", "sms", promise)
			w.request(boss, "P2", "5.00", "sms", promise+`,"additional_to":["P1"]`)
		},
		"another account by choice": func(w *tale) {
			w.failed("P1", orderPaying("pa_1"))
			w.replace("P1", "P2", orderPaying("pa_2")+`,"new_account":"confirmed"`)
		},
		"closed, and paid after an approval": func(w *tale) {
			w.failed("P1", promise)
			w.closeUnpaid("P1", inCash)
			w.approvedReplacement("closed", "P1")
		},
		"the risk is accepted, and one break covers both payments": func(w *tale) {
			w.pending("P1", promise)
			w.approvedReplacement("provider", "P1")
			w.outcome("PayoutPaid", "P2", "5.00", "")
			w.breakBetween("P2", "P1")
			w.closeUnpaid("P1", `,"instead_payout_no":"P2"`)
			w.outcome("PayoutPaid", "P1", "5.00", "")
		},
		"paid twice, with a break": func(w *tale) {
			w.paidTwice()
			w.breakBetween("P1", "P2")
			w.oneCommand(2)
		},
		"stays closed after a return": func(w *tale) {
			w.paid(boss, "P1", "5.00", promise)
			w.outcome("PayoutReturned", "P1", "5.00", "")
			w.closeUnpaid("P1", `,"kept":true`)
		},
		"closed after a day at the provider": func(w *tale) {
			w.pending("P1", promise)
			w.sayAt("2026-03-03T09:00:00Z", boss, "UnpaidClosed", `{"payout_no":"P1"`+inCash+`}`)
		},
		"a lost payout takes the place": func(w *tale) {
			w.failed("P1", promise)
			w.request(boss, "P2", "5.00", "recovered", promise)
			w.outcome("PayoutPaid", "P2", "5.00", `,"after":"REQUESTED"`)
			w.say(boss, "PayoutReplaced", `{"payout_no":"P1","replaced_by":"P2"}`)
		},
		"a forgotten original": func(w *tale) {
			w.paid(boss, "P1", "5.00", orderPaying("pa_1"))
			w.outcome("PayoutReturned", "P1", "5.00", "")
			w.failed("P9", "")
			w.quietMonths()
			w.sayAt("2026-12-02T09:00:00Z", boss, "UnpaidClosed", `{"payout_no":"P9"`+inCash+`}`)
			w.replaceAt("2026-12-02T09:00:00Z", "P1", "P2", orderPaying("pa_2"))
			w.submit("P2", "5.00")
		},
	} {
		w := chainTale()
		tell(w)
		if found, err := audit.Check(t.Context(), atLevel(4, w.events), audit.CheckOptions{}); err != nil || !found.Good() {
			t.Errorf("%s: %v, %v", name, found.First, err)
		}
	}
}

func TestForgedChainsAreFound(t *testing.T) {
	for _, test := range []struct {
		invariant audit.Invariant
		want      string
		tell      func(*tale)
	}{
		{audit.I3, "P9 was never requested", func(w *tale) { w.replace("P9", "P2", promise) }},
		{audit.I3, "no case had found", func(w *tale) { w.paid(boss, "P1", "5.00", promise); w.arrives("a call") }},
		{audit.I3, "without evidence", func(w *tale) { w.notReceived(); w.arrives("") }},
		{audit.I3, "no break names them", (*tale).arrivesAfterItsReplacement},
		{audit.I3, "is requested while payout P1 of its chain is paid", func(w *tale) {
			w.notReceived()
			w.arrives("a call")
			w.replace("P1", "P2", promise)
		}},
		{audit.I3, "of another order", func(w *tale) { w.failed("P1", customer); w.replace("P1", "P2", promise) }},
		{audit.I3, "requested while payout P1 of its chain is paid", func(w *tale) { w.paid(boss, "P1", "5.00", promise); w.replace("P1", "P2", promise) }},
		{audit.I3, "requested while payout P2 of its chain is waiting", func(w *tale) {
			w.failed("P1", "")
			w.replace("P1", "P2", "")
			w.replace("P1", "P3", "")
		}},
		{audit.I3, "submitted while payout P1 of its chain is paid", func(w *tale) {
			w.failed("P1", promise)
			w.replace("P1", "P2", promise)
			w.outcome("PayoutPaid", "P1", "5.00", `,"after":"FAILED"`)
			w.submit("P2", "5.00")
		}},
		{audit.I4, "may still pay payout P1", func(w *tale) { w.pending("P1", promise); w.approvedReplacement("provider", "P9") }},
		{audit.I4, "may still pay payout P1", func(w *tale) {
			w.pending("P1", promise)
			w.outcome("PayoutFailed", "P1", "5.00", `,"code":"X","evidence":"a call","provider":"pending"`)
			w.approvedReplacement("closed", "P1")
		}},
		{audit.I4, "may still pay payout P1", func(w *tale) {
			w.failed("P1", promise)
			w.replace("P1", "P2", promise)
			w.say("platform", "BreakOpened", `{"payout_no":"P1","break":"B1","kind":"STATE_DIFFERS","outcome":"pending"}`)
			w.submit("P2", "5.00")
		}},
		{audit.I4, "may still pay payout P1", func(w *tale) { // an open payout keeps its chain in memory
			w.pending("P1", promise)
			w.quietMonths()
			w.replaceAt("2026-12-02T09:00:00Z", "P1", "P2", promise)
			w.submit("P2", "5.00")
		}},
		{audit.I4, "may still pay payout P1", func(w *tale) { // the owner's code is no approval of it
			w.say("platform", "PolicyAdopted", `{"name":"p","version":3,"policy":{"owner_self_approval":"always","sms_exempt_max":`+money("20.00")+`}}`)
			w.pending("P1", promise)
			w.request(boss, "P2", "5.00", "sms", promise+`,"replaces":"P1"`)
			w.enterCode("P2")
			w.say(boss, "PayoutApproved", `{"payout_no":"P2","self":true,"excess":[{"rule":"REPLACEMENT_AT_RISK","name":"provider","earlier":"P1"}]}`)
			w.say(boss, "PayoutAuthorized", `{"payout_no":"P2","by":"sms"}`)
			w.submit("P2", "5.00")
		}},
		{audit.I4, "a person closed payout P1", func(w *tale) {
			w.failed("P1", promise)
			w.closeUnpaid("P1", inCash)
			w.approvedReplacement("provider", "P1")
		}},
		{audit.I3, "another account", func(w *tale) {
			w.paid(boss, "P1", "5.00", orderPaying("pa_1")+`,"payee":"pa_2"`)
			w.outcome("PayoutReturned", "P1", "5.00", "")
			w.replace("P1", "P2", orderPaying("pa_1"))
		}},
		{audit.I3, "no break names them", func(w *tale) { w.paidTwice(); w.breakBetween("P1", "P2") }},
		{audit.I3, "no break names them", func(w *tale) { w.paidTwice(); w.breakBetween("P1", "P9"); w.oneCommand(2) }},
		{audit.I3, "did not count as unpaid", func(w *tale) { w.paid(boss, "P1", "5.00", promise); w.closeUnpaid("P1", inCash) }},
		{audit.I3, "did not count as unpaid", func(w *tale) { w.exempt(boss, "P1", "5.00", promise); w.closeUnpaid("P1", inCash) }},
		{audit.I3, "did not count as unpaid", func(w *tale) {
			w.exempt(boss, "P1", "5.00", promise)
			w.outcome("PayoutCancelled", "P1", "5.00", "")
			w.closeUnpaid("P1", inCash)
		}},
		{audit.I3, "did not count as unpaid", func(w *tale) { w.failed("P1", promise); w.replace("P1", "P2", promise); w.closeUnpaid("P1", inCash) }},
		{audit.I3, "neither paid, unpaid nor closed", func(w *tale) {
			w.failed("P1", promise)
			w.replace("P1", "P2", promise)
			w.outcome("PayoutCancelled", "P2", "5.00", "")
		}},
		{audit.I3, "neither paid, unpaid nor closed", func(w *tale) {
			w.exempt(boss, "P1", "5.00", promise)
			w.outcome("PayoutExpired", "P1", "5.00", "")
			w.replace("P1", "P2", promise)
			w.outcome("PayoutRejected", "P2", "5.00", "")
		}},
		{audit.I3, "has neither come back", func(w *tale) { w.failed("P1", promise); w.closeUnpaid("P1", `,"kept":true`) }},
		{audit.I3, "without a reason", func(w *tale) { w.failed("P1", promise); w.closeUnpaid("P1", "") }},
		{audit.I3, "does not take its place", func(w *tale) {
			w.failed("P1", promise)
			w.paid(boss, "P2", "5.00", "")
			w.closeUnpaid("P1", `,"instead_payout_no":"P2"`)
		}},
		{audit.I3, "does not take its place", func(w *tale) {
			w.pending("P1", promise)
			w.replace("P1", "P2", promise)
			w.outcome("PayoutCancelled", "P2", "5.00", "")
			w.closeUnpaid("P1", `,"instead_payout_no":"P2"`)
		}},
		{audit.I4, "order_count_max CUSTOMER_LIMIT_EXCEEDED customer_count_max]", func(w *tale) { // of a payout outside the chain
			w.failed("P1", promise)
			w.paid(boss, "P2", "5.00", promise)
			w.replace("P1", "P3", promise)
		}},
		{audit.I4, "ORDER_WINDOW_CLOSED", func(w *tale) { // the original was late too
			w.sayAt(april, boss, "PayoutRequested", `{"payout_no":"P1","money":`+money("5.00")+`,"order_no":"o1","day":"2026-04-01","month":"2026-04","confirm":"sms"}`)
			w.outcome("PayoutExpired", "P1", "5.00", "")
			w.replaceAt(april, "P1", "P2", order)
		}},
	} {
		w := chainTale()
		test.tell(w)
		found, err := audit.Check(t.Context(), atLevel(4, w.events), audit.CheckOptions{})
		if err != nil || len(found.First) != 1 || found.First[0].Invariant != test.invariant || !strings.Contains(found.First[0].What, test.want) {
			t.Errorf("%s: found %v, %v", test.want, found.First, err)
		}
	}
}
