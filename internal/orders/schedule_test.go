package orders

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

func scheduleFile(t *testing.T) *File {
	t.Helper()
	f, err := OpenFile(filepath.Join(t.TempDir(), "orders.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.Close() })
	return f
}

func TestLateImportsInAFile(t *testing.T) {
	f := scheduleFile(t)
	checkLateImports(t, f, f)
}

func TestLateImportsOnAnotherNode(t *testing.T) {
	address := projtest.PostgresURL(t)
	checkLateImports(t, openShared(t, address, ""), openShared(t, address, ""))
}

func checkLateImports(t *testing.T, writer, reader *File) {
	start := time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC)
	expect := func(merchant string, after, within time.Duration) {
		t.Helper()
		if err := writer.ExpectImport(t.Context(), merchant, start.Add(after), within); err != nil {
			t.Fatal(err)
		}
	}
	late := func(after time.Duration, want ...LateImport) {
		t.Helper()
		got, err := reader.LateImports(t.Context(), start.Add(after))
		if diff := cmp.Diff(want, got); err != nil || diff != "" {
			t.Errorf("after %s: %v\n%s", after, err, diff)
		}
	}
	late(time.Hour)
	expect("b", 0, time.Minute)
	expect("a", 0, time.Hour)
	late(time.Hour, LateImport{"b", start})
	late(time.Hour+time.Second, LateImport{"a", start}, LateImport{"b", start})
	expect("a", time.Hour, time.Hour)
	expect("b", 0, 0)
	late(2 * time.Hour)
	late(3*time.Hour, LateImport{"a", start.Add(time.Hour)})
}

// A later change time is stored, so that a delayed export stays older, but it is no change.
func TestChangeTimeAloneIsNotRecorded(t *testing.T) {
	f, records := scheduleFile(t), 0
	put := func(minute int, state string) Merged {
		t.Helper()
		zone := time.FixedZone("", 8*3600)
		order := facts("1", 100)
		order.State, order.PlacedAt, order.ChangedAt = state, time.Date(2026, 1, 1, 0, 0, 0, 0, zone), time.Date(2026, 1, 2, 0, minute, 0, 0, zone)
		from := Origin{Now: order.ChangedAt.Add(time.Hour), Record: func(domain.RecordOrderChange) error { records++; return nil }}
		done, err := f.MergeFrom(t.Context(), "a", from, Patch{Facts: order})
		if err != nil {
			t.Fatal(err)
		}
		return done
	}
	put(0, "cancelled")
	put(10, "cancelled")
	if delayed := put(5, "paid"); delayed.Older != 1 || records != 1 {
		t.Errorf("%+v, %d records", delayed, records)
	}
	put(15, "paid")
	if records != 2 {
		t.Errorf("%d records after a change", records)
	}
}

func TestRefundInProgressKeepsABlockingState(t *testing.T) {
	f := scheduleFile(t)
	for stored, want := range map[string]string{"": "refund_open", "completed": "refund_open", "locked": "locked", "S3": "S3"} {
		order := facts("no "+stored, 100)
		order.State = stored
		first := Patch{Facts: order}
		order.State = domain.OrderRefundOpen
		if _, err := f.Merge(t.Context(), "a", first, Patch{Facts: order, Keep: []string{"state"}}); err != nil {
			t.Fatal(err)
		}
		got, err := f.Order(t.Context(), "a", order.ID)
		if err != nil || got.State != want {
			t.Errorf("%q becomes %+v, %v", stored, got, err)
		}
	}
}
