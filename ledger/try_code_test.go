package ledger

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestTryRightCodeChangesNothing(t *testing.T) {
	h := newHarness(t)
	h.merchant("m", 100_00, 0)
	no := h.do(payout("m", "a", 10_00)).Payout()
	leadsTo := func(payout string, want domain.Event) {
		t.Helper()
		events, err := h.TryRightCode(t.Context(), confirm("try", payout, ""))
		if err != nil || !slices.ContainsFunc(events, func(e domain.Event) bool { return domain.TypeName(e) == domain.TypeName(want) }) {
			t.Errorf("got %+v and %v, want %T", events, err, want)
		}
	}
	leadsTo(no, domain.PayoutAuthorized{})
	if tries, state := h.tries(no); tries != 0 || state != domain.AwaitingSMS {
		t.Errorf("%d tries, state %s", tries, state)
	}
	leadsTo("P00000000000000000000", domain.CommandRefused{})
}
