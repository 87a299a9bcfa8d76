package audit_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/audit"
)

func TestAllowancesAndMarksAreChecked(t *testing.T) {
	const (
		allowance = `,"allowance":{"amount":"12.00","currency":"CNY"}`
		mark      = `{"pseudonym":"cu_0000000000000001"}`
	)
	in := func(state string) string {
		return strings.Replace(order, `"id":"o1"`, `"id":"o1","state":"`+state+`","refunded":{"amount":"60.00","currency":"CNY"}`, 1)
	}
	adopt := func(w *tale, reason, amount string) {
		w.say("platform", "PolicyAdopted", `{"name":"p","version":2,"policy":{"order_states_denied":["cancelled","refunded"],"order_percent_max":"100",`+
			`"allowance_reason":"`+reason+`","allowance_amount":{"amount":"`+amount+`","currency":"CNY"},"sms_exempt_max":{"amount":"20.00","currency":"CNY"}}}`)
	}
	submitLate := func(w *tale, terms string) {
		w.outcome("PayoutSubmitted", "P1", "7.00", `,"reference":"P1"`+strings.TrimPrefix(terms, `,"order_no":"o1"`))
	}
	for name, test := range map[string]struct {
		want string // "" for no violation
		tell func(*tale)
	}{
		"the whole allowance": {"", func(w *tale) {
			w.exempt(boss, "P1", "7.00", in("refunded")+allowance)
			w.exempt(boss, "P2", "5.00", in("refunded")+allowance)
			submitLate(w, in("refunded"))
		}},
		"a split": {"above allowance_amount", func(w *tale) {
			w.exempt(boss, "P1", "7.00", in("refunded")+allowance)
			w.exempt(boss, "P2", "5.01", in("refunded")+allowance)
		}},
		"a lowered allowance": {"above allowance_amount", func(w *tale) {
			w.exempt(boss, "P1", "7.00", in("refunded")+allowance)
			adopt(w, "shipping", "6.99")
			submitLate(w, in("refunded"))
		}},
		"a cancelled order": {"order that is cancelled", func(w *tale) { w.exempt(boss, "P1", "7.00", in("cancelled")+allowance) }},
		"never shipped":     {"order that is 发货前退款完结", func(w *tale) { w.exempt(boss, "P1", "7.00", in("发货前退款完结")+allowance) }},
		"awaits shipment":   {"order that is paid", func(w *tale) { w.exempt(boss, "P1", "7.00", in("paid")+allowance) }},
		"not counted":       {"does not count against", func(w *tale) { w.exempt(boss, "P1", "7.00", order) }},
		"another reason": {"does not give its reason", func(w *tale) {
			adopt(w, "repair", "12.00")
			w.exempt(boss, "P1", "7.00", order+allowance)
		}},
		"marked later": {"marked customer", func(w *tale) {
			w.exempt(boss, "P1", "7.00", order+customer+allowance)
			w.say(boss, "CustomerMarked", mark)
			submitLate(w, order)
		}},
		"marked": {"CUSTOMER_MARKED", func(w *tale) {
			w.say(boss, "CustomerMarked", mark)
			w.exempt(boss, "P1", "7.00", order+customer+allowance)
		}},
		"unmarked": {"", func(w *tale) {
			w.say(boss, "CustomerMarked", mark)
			w.say(boss, "CustomerUnmarked", mark)
			w.exempt(boss, "P1", "7.00", order+customer+allowance)
		}},
	} {
		w := newTale()
		adopt(w, "shipping", "12.00")
		test.tell(w)
		found, err := audit.Check(t.Context(), atLevel(4, w.events), audit.CheckOptions{})
		if err != nil || found.Good() != (test.want == "") || !found.Good() && !strings.Contains(found.First[0].What, test.want) {
			t.Errorf("%s: found %v, %v", name, found.First, err)
		}
	}
}
