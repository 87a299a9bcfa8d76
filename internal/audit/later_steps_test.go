package audit_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
)

// atLevel is the log of a ledger that had this level from its start.
func atLevel(level int, s *events) *events {
	raised := eventstore.Recorded{Stream: "level", Position: 1, Event: eventstore.Event{
		Type: domain.TypeName(domain.NewerReleaseRequired{}), Version: 1, Data: fmt.Appendf(nil, `{"level":%d}`, level), Meta: []byte(`{"events":1}`),
	}}
	return &events{all: slices.Concat([]eventstore.Recorded{raised}, s.all)}
}

func TestLaterStepsAreChecked(t *testing.T) {
	with := func(more string) string { return strings.Replace(order, `"id":"o1"`, `"id":"o1",`+more, 1) }
	submitOn := func(facts string) func(*tale) {
		return func(w *tale) {
			w.exempt(boss, "P1", "5.00", with(`"payee":"pa_1"`)+customer)
			w.outcome("PayoutSubmitted", "P1", "5.00", `,"reference":"P1"`+strings.TrimPrefix(with(facts), `,"order_no":"o1"`))
		}
	}
	approve := func(w *tale, by, amount, terms, excess, facts string) {
		w.request(amy, "P1", amount, "approval", terms)
		w.say(amy, "ApprovalRequested", `{"payout_no":"P1","excess":[`+excess+`]}`)
		w.say(by, "PayoutApproved", `{"payout_no":"P1","excess":[`+excess+`]}`)
		w.say(by, "SMSChallengeIssued", `{"payout_no":"P1","challenge":"P1-1"}`)
		w.say(amy, "SMSAttempted", `{"payout_no":"P1","challenge":"P1-1","attempt":1}`)
		w.say(amy, "SMSConfirmed", `{"payout_no":"P1","challenge":"P1-1","attempt":1`+strings.TrimPrefix(facts, `,"order_no":"o1"`)+`}`)
		w.say(amy, "PayoutAuthorized", `{"payout_no":"P1","by":"sms"}`)
	}
	const refund = `"payee":"pa_1","refunded":{"amount":"55.00","currency":"CNY"}`
	for _, test := range []struct {
		want string
		tell func(*tale)
	}{
		{"order that is cancelled", func(w *tale) { w.exempt(boss, "P1", "5.00", with(`"state":"cancelled"`)) }},
		{"DUPLICATE_SUSPECTED", func(w *tale) { w.exempt(boss, "P1", "1.00", order); w.exempt(boss, "P2", "2.00", order) }},
		{"DUPLICATE_SUSPECTED", func(w *tale) { w.exempt(boss, "P1", "1.00", customer); w.exempt(boss, "P2", "1.00", customer) }},
		{"platform_approval_above", func(w *tale) {
			w.exempt(boss, "P1", "5.00", order)
			w.exempt(boss, "P2", "5.00", order+`,"earlier":"P1"`)
		}},
		{"platform's approval", func(w *tale) {
			approve(w, boss, "9.00", order, `{"rule":"PAYEE_NOT_ON_ORDER","name":"platform_approval_above"}`, "")
		}},
		{"ORDER_STATE_FORBIDDEN", submitOn(`"payee":"pa_1","state":"交易关闭"`)},
		{"ORDER_CUSTOMER_MISMATCH", submitOn(`"payee":"pa_1","customer":"cu_2"`)},
		{"account_changed", submitOn(`"payee":"pa_2"`)},
		{"approval_percent", submitOn(refund)},
		{"approval_percent", func(w *tale) {
			approve(w, boss, "20.00", with(`"payee":"pa_1"`), `{"rule":"ORDER_AMOUNT_EXCEEDED","name":"approval_percent","limit":"18.00","asked":"20.00"}`, with(refund))
		}},
		{"wallet is closed", func(w *tale) {
			w.exempt(boss, "P1", "5.00", "")
			w.say("platform", "PolicyAdopted", `{"name":"p","version":3,"policy":{"wallet_required":true}}`)
			w.submit("P1", "5.00")
		}},
	} {
		w := newTale()
		w.say("platform", "PolicyAdopted", `{"name":"p","version":2,"policy":{"order_states_denied":["cancelled"],"duplicate_minutes":10,"approval_percent":"30",`+
			`"platform_approval_above":{"amount":"8.00","currency":"CNY"},"sms_exempt_max":{"amount":"20.00","currency":"CNY"}}}`)
		test.tell(w)
		if found, err := audit.Check(t.Context(), w.events, audit.CheckOptions{}); err != nil || !found.Good() {
			t.Errorf("%s: an earlier release's decision raises %v, %v", test.want, found.First, err)
		}
		for _, level := range []int{3, 4} {
			found, err := audit.Check(t.Context(), atLevel(level, w.events), audit.CheckOptions{})
			if err != nil || len(found.First) != 1 || found.First[0].Invariant != audit.I4 || !strings.Contains(found.First[0].What, test.want) {
				t.Errorf("%s at level %d: found %v, %v", test.want, level, found.First, err)
			}
		}
	}
}
