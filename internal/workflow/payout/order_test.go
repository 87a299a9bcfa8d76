package payout_test

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
)

func checkCode(t *testing.T, err error, want string) {
	t.Helper()
	problem, _ := errors.AsType[*types.Problem](err)
	if problem == nil || problem.Code != want {
		t.Errorf("got %v, want the code %s", err, want)
	}
}

func TestUnknownOrderIsRefused(t *testing.T) {
	t.Parallel()
	w := openShopWith(t, sandboxOnly{}, false)
	q := types.PayoutRequest{OrderNo: "unknown", Customer: "lily", Reason: "quality", Money: apitest.CNY("5.00")}
	_, err := w.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), q)
	checkCode(t, err, "ORDER_MISSING")
}

func TestCustomerWhoIsNotTheOrdersIsRefused(t *testing.T) {
	t.Parallel()
	w := openShopWith(t, sandboxOnly{}, false)
	putOrder(t, w, "lily", "")
	q := types.PayoutRequest{OrderNo: "r1", Customer: "rose", Reason: "quality", Money: apitest.CNY("5.00")}
	_, err := w.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), q)
	checkCode(t, err, "ORDER_CUSTOMER_MISMATCH")
}
