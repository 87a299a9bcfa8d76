package orders

import "testing"

func TestOtherRefundsComeOnTopOfClosedItems(t *testing.T) {
	files(t, testOtherRefundsComeOnTopOfClosedItems)
}

func testOtherRefundsComeOnTopOfClosedItems(t *testing.T, f *File) {
	for i, step := range []struct {
		refunded, closed int64
		want             map[int64]int64 // by the sum of the other refunds
	}{
		{10, 20, map[int64]int64{0: 10, 45: 45}}, // a correction has lowered the refund
		{30, 20, map[int64]int64{0: 30, 15: 35, 20: 30, 30: 30, 45: 65, 90: 100}},
		{50, 40, map[int64]int64{20: 60}},
		{50, 20, map[int64]int64{20: 60}}, // an older file
		{50, 0, map[int64]int64{20: 60}},  // a file without items
	} {
		row := undatedRow("paid", 100, step.refunded)
		row.Facts.ID, row.ClosedItems = "1", step.closed
		if _, err := f.Merge(t.Context(), "m", row); err != nil {
			t.Fatal(err)
		}
		for other, want := range step.want {
			all, _, err := f.Purchases(t.Context(), "m", "1")
			if err != nil {
				t.Fatal(err)
			}
			p := &all[0]
			p.CountOtherRefunds(other)
			if p.Refunded.Minor != want || p.HasClosedItems() != (i > 0) {
				t.Errorf("step %d with %d more: %d refunded, want %d; closed items: %t", i, other, p.Refunded.Minor, want, p.HasClosedItems())
			}
		}
	}
}
