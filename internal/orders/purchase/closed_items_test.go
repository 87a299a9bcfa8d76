package purchase_test

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func (w *world) putWithClosedItems(facts types.OrderFacts, closed int) error {
	put := types.OrderPut{OrderNo: "main", OrderFacts: facts, Merge: &types.OrderMerge{ClosedItems: new(yuan(closed))}}
	_, err := w.platform.PutOrders(w.ctx, []types.OrderPut{put})
	return err
}

func TestRecordedRefundsComeOnTopOfClosedItems(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		stated, closed int
		recorded       []int
		want           int
	}{
		"nothing recorded":      {30, 30, nil, 30},
		"a larger refund":       {30, 30, []int{45}, 75},
		"a smaller refund":      {30, 30, []int{20}, 50},
		"the closed item's":     {30, 30, []int{30}, 30},
		"all of the order's":    {75, 30, []int{30, 45}, 75},
		"one that the file has": {75, 30, []int{45}, 75},
		"more than the total":   {30, 30, []int{60}, 80},
		"no closed item":        {30, 0, []int{45}, 45},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := open(t)
			w.check(w.putWithClosedItems(sale("a", refunded(test.stated)), test.closed))
			for i, amount := range test.recorded {
				w.must(w.platform.ObserveRefund(w.ctx, "main", types.Refund{Money: yuan(amount), Reference: fmt.Sprint("r", i)}))
			}
			w.wantRefunded("main", test.want)
		})
	}
}

func TestRefundOfAPartComesOnTopOfClosedItems(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.check(w.putWithClosedItems(sale("a", refunded(30), listing("open", "closed")), 30))
	part := sale("a", refunded(45))
	part.Total = yuan(70)
	w.state("open", part)
	w.wantRefunded("main", 75)
	w.put("main", sale("a", refunded(30), listing("open", "closed"))) // a source that knows no items
	w.wantRefunded("main", 75)
}

func TestClosedItemsAreAPartOfTheRefund(t *testing.T) {
	t.Parallel()
	w := open(t)
	if err := w.putWithClosedItems(sale("a", refunded(20)), 30); err == nil {
		t.Error("closed items of 30 were stored with a refund of 20")
	}
}

func TestCorrectionRemovesTheRefundOfClosedItems(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.check(w.putWithClosedItems(sale("a", refunded(30)), 30))
	correction := types.OrderPut{OrderNo: "main", OrderFacts: sale("a", refunded(0)), Merge: &types.OrderMerge{Correction: true}}
	correction.ChangedAt = &yesterday
	w.must(w.platform.PutOrders(w.ctx, []types.OrderPut{correction}))
	w.check(w.putWithClosedItems(sale("a", refunded(30)), 30))
	w.must(w.platform.ObserveRefund(w.ctx, "main", types.Refund{Money: yuan(10), Reference: "r1"}))
	w.wantRefunded("main", 10)
}
