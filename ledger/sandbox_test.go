package ledger

import (
	"sync/atomic"
	"testing"
)

// A key pays once, whichever of its two IDs was stored, also while a cluster changes over.
func TestLiveIDsKeepRetriesSafe(t *testing.T) {
	sandbox, h := newHarness(t), newHarness(t)
	sandbox.merchant("m1", 100_00, 10_00)
	h.merchant("m1", 100_00, 10_00)
	before := h.do(payout("m1", "before", 1_00))
	h.liveIDs = func() bool { return true }
	h.reopen()
	simulated, after := sandbox.do(payout("m1", "after", 1_00)), h.do(payout("m1", "after", 1_00))
	if after.ID == simulated.ID || after.Payout() != simulated.Payout() {
		t.Errorf("live: %s, %s; sandbox: %s, %s", after.ID, after.Payout(), simulated.ID, simulated.Payout())
	}

	var calls atomic.Int64
	h.liveIDs = func() bool { return calls.Add(1)%2 == 0 }
	h.reopen()
	for key, first := range map[string]Receipt{"before": before, "after": after} {
		for range 2 {
			if again := h.do(payout("m1", key, 1_00)); !again.Repeated || again.ID != first.ID {
				t.Errorf("retry of %s: %+v", key, again)
			}
		}
	}
	both := h.DoBatch(t.Context(), []Request{payout("m1", "both", 1_00), payout("m1", "both", 1_00)})
	if both[0].Err != nil || both[1].Err != nil || !both[1].Receipt.Repeated {
		t.Errorf("one key twice in a batch: %+v", both)
	}
}
