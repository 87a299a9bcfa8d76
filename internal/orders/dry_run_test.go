package orders

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func mergeAs(t *testing.T, f *File, from Origin, no string, p Patch) Merged {
	t.Helper()
	p.Facts.ID = no
	done, err := f.MergeFrom(t.Context(), "m", from, p)
	if err != nil {
		t.Fatalf("%s: %v", no, err)
	}
	return done
}

func stateAndRefund(t *testing.T, f *File, no string) string {
	t.Helper()
	o, err := f.Order(t.Context(), "m", no)
	if err != nil || o == nil {
		t.Fatalf("%s: %v, %v", no, o, err)
	}
	return fmt.Sprint(o.State, " ", o.Refunded.Minor)
}

func TestDryRunStoresAndRecordsNothing(t *testing.T) { files(t, testDryRunStoresAndRecordsNothing) }

func testDryRunStoresAndRecordsNothing(t *testing.T, f *File) {
	mergeAs(t, f, Origin{}, "1", undatedRow("paid", 100, 0))
	dry := Origin{DryRun: true, Record: func(domain.RecordOrderChange) error {
		t.Error("the dry run was recorded")
		return nil
	}}
	done := mergeAs(t, f, dry, "1", undatedRow("shipped", 120, 5))
	if len(done.First) != 1 || done.First[0].State != "shipped" || len(done.Raised) != 1 || stateAndRefund(t, f, "1") != "paid 0" {
		t.Errorf("got %+v, and %s is stored", done, stateAndRefund(t, f, "1"))
	}
}
