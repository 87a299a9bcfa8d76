package api

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/ledger"
)

func TestOtherNumbersWaitForOlderNodes(t *testing.T) {
	t.Parallel()
	var olderNode atomic.Bool
	w := newWorldWith(t, func(o *Options) {
		o.RequireUpgrade = func(context.Context, string) error {
			if olderNode.Load() {
				return ledger.ErrUpgradePending
			}
			return nil
		}
	})
	w.open()
	olderNode.Store(true)
	order := orderPut("a", "anna", "0")
	order.OtherNumbers = &[]string{}
	w.must(asPlatform, "POST", m1+"/orders", ordersOf(order))
	order.TrackingNumbers = &[]string{"SF1"}
	w.refusedWith(w.send(asPlatform, "POST", m1+"/orders", ordersOf(order)), 503, "UPGRADE_PENDING")
}
