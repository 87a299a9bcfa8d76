package audit_test

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/internal/audit"
)

// What the limits allow exactly is no violation, nor what was given back, nor an
// excess that was approved by name.
func TestCheckAllows(t *testing.T) {
	for name, tell := range map[string]func(w *tale){
		"exactly the limits": func(w *tale) {
			w.request(amy, "P1", "30.00", "sms", order+customer)
			w.request(amy, "P2", "20.00", "sms", "")
			w.request(boss, "P3", "40.00", "sms", "")
		},
		"given back the same day": func(w *tale) {
			for i := range 5 {
				no := fmt.Sprint("P", i)
				w.request(amy, no, "30.00", "sms", order+customer)
				w.outcome("PayoutCancelled", no, "30.00", "")
			}
		},
		"the next day": func(w *tale) {
			w.request(amy, "P1", "30.00", "sms", "")
			w.sayAt("2026-03-03T09:00:00Z", amy, "PayoutRequested", `{"payout_no":"P2","money":`+money("25.00")+`,"reason":"shipping","entry":"cli","day":"2026-03-03","month":"2026-03","confirm":"sms"}`)
		},
		"approved": func(w *tale) {
			w.request(amy, "P1", "30.01", "approval", "")
			w.say(amy, "ApprovalRequested", `{"payout_no":"P1","excess":[{"rule":"QUOTA_EXCEEDED","name":"per_payout"}],"expires_at":"2026-03-03T09:00:00Z"}`)
			w.say(boss, "PayoutApproved", `{"payout_no":"P1","excess":[{"rule":"QUOTA_EXCEEDED","name":"per_payout"}]}`)
		},
		"paid after it failed, when its money was spent": func(w *tale) {
			w.exempt(boss, "P1", "4.00", order)
			w.submit("P1", "4.00")
			w.outcome("PayoutFailed", "P1", "4.00", `,"code":"X"`)
			w.say("platform", "WalletDebited", `{"money":`+money("98.00")+`,"reference":"x"}`)
			w.outcome("PayoutPaid", "P1", "4.00", `,"after":"FAILED"`)
			w.outcome("PayoutReturned", "P1", "4.00", "")
		},
		"came back, and the order has room again": func(w *tale) {
			w.paid(boss, "P1", "10.00", order)
			w.outcome("PayoutReturned", "P1", "10.00", "")
			w.request(boss, "P2", "30.00", "sms", order)
		},
	} {
		w := newTale()
		tell(w)
		if found, err := audit.Check(t.Context(), w, audit.CheckOptions{}); err != nil || !found.Good() {
			t.Errorf("%s: %v, %v", name, found.First, err)
		}
	}
}
