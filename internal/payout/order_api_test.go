package payout_test

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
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

func TestRefusalListsEachEarlierPayoutOnceAndNoRecord(t *testing.T) {
	t.Parallel()
	w, ctx := openShopWith(t, sandboxOnly{}, false), t.Context()
	putOrder(t, w, "lily", "")
	owner, q := w.As(apitest.Owner).Merchant("m1"), types.PayoutRequest{OrderNo: "r1", Reason: "quality", Money: apitest.CNY("5.00")}
	first, err := owner.RequestPayout(ctx, q)
	check(t, err)
	_, err = owner.RecordPaidElsewhere(ctx, "r1", types.PaidElsewhereRequest{Money: q.Money, Reason: "other", External: "packet"})
	check(t, err)
	for _, q.Replaces = range []string{"", first.Value.PayoutNo} {
		_, err = owner.RequestPayout(ctx, q)
		p, _ := errors.AsType[*types.Problem](err)
		if p == nil || len(p.EarlierPayouts) != 1 || p.EarlierPayouts[0].PayoutNo != first.Value.PayoutNo {
			t.Errorf("replacing %q: %+v", q.Replaces, p)
		}
	}
}

func TestMaskedCustomerOfAStatedOrderIsNobody(t *testing.T) {
	t.Parallel()
	w := openShopWith(t, sandboxOnly{}, false)
	q := types.PayoutRequest{OrderNo: "r1", Order: &types.OrderFacts{Customer: "l**", Total: apitest.CNY("80.00")}, Reason: "quality", Money: apitest.CNY("5.00")}
	_, err := w.As(apitest.Platform).Merchant("m1").RequestPayout(t.Context(), q, client.As("agent/amy"))
	checkCode(t, err, "CUSTOMER_MISSING")
}
