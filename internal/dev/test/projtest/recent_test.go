package projtest_test

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// One runner's view hangs, so it answers from events. Another writes the rows to compare with.
func TestRecentRecordsEqualTheView(t *testing.T) {
	source, played := story(t, 1, 3, 1500)
	if err := errors.Join(played.PlayClaim(), played.PlayDisputes(), played.PlayCover(), played.PlayLostOrder()); err != nil {
		t.Fatal(err)
	}
	var hangs atomic.Bool
	hanging := projtest.SQLite(t)(t, projections.Options{Statement: func(string) error {
		if hangs.Load() {
			<-t.Context().Done()
		}
		return nil
	}})
	ctx, log, db := t.Context(), projtest.NewLog(), projtest.SQLite(t)(t, projections.Options{})
	behind, stop := projtest.Start(t, log, hanging, []*projections.View{records.View()}, projections.RunnerOptions{})
	t.Cleanup(stop)
	current, stop := projtest.Start(t, log, db, []*projections.View{records.View()}, projections.RunnerOptions{})
	t.Cleanup(stop)
	if err := errors.Join(source.CopyTo(ctx, log, 0, 1), behind.WaitFor(ctx, 1)); err != nil {
		t.Fatal(err)
	}
	hangs.Store(true)

	var compared, forgotten int
	for log.Len() < source.Len() {
		if err := source.CopyTo(ctx, log, log.Len(), min(log.Len()+600, source.Len())); err != nil {
			t.Fatal(err)
		}
		tail, err := log.Tail(ctx)
		if err := errors.Join(err, current.WaitFor(ctx, tail)); err != nil {
			t.Fatal(err)
		}
		var oldest int64
		poll.Until(t, "the events arrive", func() bool {
			behind.Recent(ctx, tail, records.Name, func(e *projections.Event) bool {
				oldest = int64(e.Position)
				return true
			})
			return oldest > 0
		})
		_, err = records.Each(ctx, db, records.Filter{}, func(want records.Record) error {
			page, ok := records.Recent(ctx, behind, tail, want.Merchant, want.Payout)
			want.UTCOffset, want.RequestedDay, want.PaidDay, want.ReturnedDay = 0, "", "", ""
			switch {
			case ok:
				compared++
				if page.Rows[0] != want || page.AsOf != tail {
					t.Errorf("as of %d, want %d (-view +events):\n%s", page.AsOf, tail, cmp.Diff(want, page.Rows[0]))
				}
			case want.RequestedPosition < oldest:
				forgotten++
			case want.Status == string(domain.Refused), want.ConfirmMethod == domain.ConfirmRecovered, strings.Contains(want.InternalNote, "\uFFFD"):
				// These are left to the view.
			default:
				t.Errorf("payout %s, which is %s, was not found", want.Payout, want.Status)
			}
			if _, ok := records.Recent(ctx, behind, tail, "another", want.Payout); ok {
				t.Errorf("another merchant can read payout %s", want.Payout)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if compared < 100 || forgotten == 0 {
		t.Errorf("%d records were compared and %d were too old: the story is too short", compared, forgotten)
	}
}
