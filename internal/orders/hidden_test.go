package orders

import (
	"slices"
	"testing"
	"time"
)

func TestSharedUpdateOfAnOrderThatWasAddedByHand(t *testing.T) {
	onBothEngines(t, func(n numbered) {
		for customer, updates := range map[string]bool{"ann": true, "bea": false} {
			no := "for " + customer
			typed, exported := listing(no, "ann"), listing(no, customer)
			typed.Facts.PlacedAt = time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
			exported.Facts.PlacedAt, exported.Facts.State = time.Date(2026, 3, 1, 9, 30, 0, 0, time.UTC), "refunded"
			n.must(n.Merge(n.Context(), "a", typed))
			done, err := n.Merge(n.Context(), "", exported)
			n.must(done, err)
			got, err := n.Order(n.Context(), "a", no)
			if err != nil || (got.State == "refunded") != updates || slices.Contains(done.Hidden, no) == updates {
				n.Errorf("%s: %+v after %+v: %v", no, got, done, err)
			}
		}
	})
}
