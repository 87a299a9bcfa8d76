package projections_test

import (
	"maps"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

func TestExampleViewEqualsTheLedger(t *testing.T) {
	t.Parallel()
	ctx, log, db := t.Context(), projtest.NewLog(), openViews(t)
	story := must(projtest.NewStory(8, log, 3))
	for range 2 { // the second runner reads the rows that the first has stored
		must(0, story.Play(1_000))
		r, stop := projtest.Start(t, log, db, []*projections.View{paidView}, projections.RunnerOptions{})
		must(0, r.WaitFor(ctx, must(log.Tail(ctx))))
		stop()
	}
	want, got := map[[2]string]int64{}, map[[2]string]int64{}
	var returned, repaid bool
	for _, m := range story.Merchants() {
		for _, p := range m.Payouts {
			key := [2]string{p.Reason, string(p.Money.Currency)}
			if p.State == domain.Paid {
				want[key] += p.Money.Minor
			}
			want[key] -= p.Recovered
			returned = returned || p.State == domain.Returned
			repaid = repaid || p.Recovered > 0
		}
	}
	if !returned || !repaid {
		t.Fatalf("the scenario needs a return (%t) and a repayment (%t)", returned, repaid)
	}
	for _, sum := range must(paidByReason(ctx, db)) {
		got[[2]string{sum.Reason, sum.Currency}] = sum.Minor
	}
	if !maps.Equal(got, want) || len(want) < 2 {
		t.Errorf("the view has %v, and the ledger %v", got, want)
	}
}
