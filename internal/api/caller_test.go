package api

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

// Somebody learns what is open to them: by the table, and by the permissions that they
// have at that moment.
func TestCaller(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.want(w.send(asOwner, "POST", "/v1/merchants/m1/agents", types.Operator{ID: "ned", Phone: "+8613700137000"}), 200, nil)
	for _, tt := range []struct{ token, open, closed string }{
		{asOwner, "request-payout approve-payout add-agent list-changes", "credit-wallet list-merchants"},
		{asAgent, "request-payout list-payouts create-export change-phone list-changes", "approve-payout add-agent list-merchant-events"},
		{"agent:m1:ned", "get-caller change-phone", "request-payout list-payouts create-export list-changes"},
		{"agent:m1:who", "get-caller", "change-phone list-payouts"},
		{asPlatform, "list-merchants credit-wallet approve-payout", "request-payout raise-finding"},
		{"platform:m1:branch", "credit-wallet", "list-merchants request-payout"},
		{asAuditor, "list-events raise-finding", "credit-wallet"},
	} {
		var caller types.Caller
		w.want(w.send(tt.token, "GET", "/v1/caller", nil), 200, &caller)
		if got := caller.Role + ":" + caller.Merchant + ":" + caller.Subject; got != tt.token {
			t.Errorf("%s is told to be %s", tt.token, got)
		}
		for op := range strings.FieldsSeq(tt.open) {
			if !slices.Contains(caller.Operations, op) {
				t.Errorf("%s: %s is not open", tt.token, op)
			}
		}
		for op := range strings.FieldsSeq(tt.closed) {
			if slices.Contains(caller.Operations, op) {
				t.Errorf("%s: %s is open", tt.token, op)
			}
		}
	}
}

// Who may look at records learns that something changed and of which payout, and nothing
// else of what the events say.
func TestChanges(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	var asked types.PayoutReceipt
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: "o1"}, "Idempotency-Key", "a"), 201, &asked)
	r := w.send(asAgent, "GET", "/v1/merchants/m1/changes?type=PayoutRequested,WalletCredited", nil)
	w.want(r, 200, nil)
	told := ""
	for line := range strings.Lines(string(r.body)) {
		var e types.Event
		if err := json.Unmarshal([]byte(line), &e); err != nil {
			t.Fatal(err)
		}
		told += e.Type + " " + string(e.Data) + "\n"
	}
	if want := "WalletCredited {}\nPayoutRequested {\"payout_no\":\"" + asked.PayoutNo + "\"}\n"; told != want {
		t.Errorf("it tells\n%swanted\n%s", told, want)
	}
}
