package api

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/ledger"
)

func TestOtherNumbersWaitForOlderNodes(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, func(o *Options) {
		o.RequireUpgrade = func(context.Context, string) error { return ledger.ErrUpgradePending }
	})
	w.open()
	order := orderPut("a", "anna", "0")
	order.OtherNumbers = &[]string{}
	w.must(asPlatform, "POST", m1+"/orders", ordersOf(order))
	order.TrackingNumbers = &[]string{"SF1"}
	w.refusedWith(w.send(asPlatform, "POST", m1+"/orders", ordersOf(order)), 503, "UPGRADE_PENDING")
}
