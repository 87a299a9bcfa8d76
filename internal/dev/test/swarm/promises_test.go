package swarm

import "testing"

func TestClaimApprovalCoversNothingWorseThanItsApproverSaw(t *testing.T) {
	seen := &order{state: "refunded", account: "A", refunded: 100_00}
	for name, c := range map[string]struct {
		seen   *order
		now    order
		reason string
		holds  bool
	}{
		"the same order":             {seen, *seen, "quality", true},
		"no approval":                {nil, *seen, "quality", false},
		"a payable state":            {seen, order{state: "paid", account: "A", refunded: 100_00}, "quality", true},
		"postage without a parcel":   {seen, order{state: "paid", account: "A", refunded: 100_00}, returnPostage, false},
		"a cancellation":             {seen, order{state: "cancelled", account: "A", refunded: 100_00}, "quality", false},
		"payable, but another card":  {seen, order{state: "paid", account: "B", refunded: 100_00}, "quality", false},
		"payable, but refunded more": {seen, order{state: "paid", account: "A", refunded: 120_00}, "quality", false},
	} {
		r := &request{}
		r.order, r.reason, r.claimApprovedOn = &c.now, c.reason, c.seen
		if got := r.claimApprovalHolds(); got != c.holds {
			t.Errorf("%s: the approval holds: %t, want %t", name, got, c.holds)
		}
	}
}
