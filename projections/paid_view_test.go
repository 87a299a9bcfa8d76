package projections_test

import (
	"maps"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
)

func TestExampleViewEqualsTheLog(t *testing.T) {
	t.Parallel()
	ctx, log, db := t.Context(), projtest.NewLog(), openViews(t)
	story := must(projtest.NewStory(8, log, 3))
	for range 2 { // the second runner reads the rows that the first has stored
		must(0, story.Play(1_000))
		r, stop := projtest.Start(t, log, db, []*projections.View{paidView}, projections.RunnerOptions{})
		must(0, r.WaitFor(ctx, must(log.Tail(ctx))))
		stop()
	}
	want, got, reasons := map[[2]string]int64{}, map[[2]string]int64{}, map[string]string{}
	for _, m := range story.Merchants() {
		for no, p := range m.Payouts {
			reasons[no] = p.Reason
		}
	}
	for stored, err := range log.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if e, ok := must(projections.Decode(must(stored, err))).Body.(domain.PayoutPaid); ok {
			want[[2]string{reasons[e.Payout], string(e.Money.Currency)}] += e.Money.Minor
		}
	}
	for _, sum := range must(paidByReason(ctx, db)) {
		if sum.Minor != 0 {
			got[[2]string{sum.Reason, sum.Currency}] = sum.Minor
		}
	}
	if !maps.Equal(got, want) || len(want) < 2 {
		t.Errorf("the view has %v, and the log %v", got, want)
	}
}
