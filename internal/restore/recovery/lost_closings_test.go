package recovery

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

func TestClosingKeepsItsPlaceAmongOutcomes(t *testing.T) {
	const closedAt = 5
	for name, c := range map[string]struct {
		endedAt       map[string]int64
		replaces      map[string]string
		before, after []string
	}{
		"closed at its provider": {before: []string{"P3"}},
		"closed, then failed":    {endedAt: map[string]int64{"P3": 6}, before: []string{"P3"}},
		"failed, then closed":    {endedAt: map[string]int64{"P3": 4}, after: []string{"P3"}},
		"a lost replacement":     {endedAt: map[string]int64{"P3": 4}, replaces: map[string]string{"P3": "P2", "P2": "P1"}, after: []string{"P1"}},
	} {
		s, _ := newService(t)
		closing := survivor{merchant: "m1", revision: closedAt, event: domain.UnpaidClosed{Payout: "P3", Why: "paid in cash"}}
		closed := func(afterOutcomes bool) (payouts []string) {
			r := &run{o: s.o, session: s.o.Importer, request: Request{DryRun: true}, lost: []survivor{closing}, endedAt: c.endedAt, replaces: c.replaces}
			if err := r.repeatClosings(t.Context(), afterOutcomes); err != nil {
				t.Fatal(err)
			}
			for _, action := range r.report.Actions {
				payouts = append(payouts, action.Subject)
			}
			return payouts
		}
		if before, after := closed(false), closed(true); !cmp.Equal(before, c.before) || !cmp.Equal(after, c.after) {
			t.Errorf("%s: closes %q before the outcomes, and %q after them", name, before, after)
		}
	}
}
