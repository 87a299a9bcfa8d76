package audit_test

import (
	"testing"

	"github.com/amends-ledger/amends/internal/audit"
)

func TestDeclinedReplacementMustLeaveItsCustomerUnpaid(t *testing.T) {
	for flag, good := range map[string]bool{"": false, `,"still_unpaid":true`: true} {
		w := chainTale()
		w.failed("P1", promise)
		w.replace("P1", "P2", promise)
		w.say(boss, "PayoutCancelled", `{"payout_no":"P2","money":`+money("5.00")+flag+`}`)
		if found, err := audit.Check(t.Context(), atLevel(4, w.events), audit.CheckOptions{}); err != nil || found.Good() != good {
			t.Errorf("%q: %v, %v", flag, found.First, err)
		}
	}
}
