package orders_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/orders"
)

func TestEntrancesAgreeOnOrderNumbers(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var stored *orders.File
	w, err := apitest.Open(ctx, func(o *api.Options) { stored = o.Orders })
	must(w, err)
	t.Cleanup(func() { w.Close() })
	must(nil, w.Shop(ctx))
	m, owner := w.As(apitest.Platform).Merchant("m1"), w.As(apitest.Owner).Merchant("m1")
	const earlier = "OLD\u200b1" // as an earlier release stored it
	yuan := func(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }
	must(stored.Put(ctx, "m1", domain.OrderFacts{ID: earlier, Total: yuan(8000), Refunded: yuan(3000)}))

	longest := strings.Repeat("7", domain.MaxReferenceBytes)
	for text, want := range map[string]string{"N\u200b1": "N1", "N\u00a02": "N\u00a02", longest: longest, earlier: earlier, "N\t3": "", "N\ufffd": "", "..": ""} {
		facts := types.OrderFacts{Customer: "ann", Total: apitest.CNY("80.00")}
		request := types.PayoutRequest{OrderNo: text, Money: apitest.CNY("2.00"), Reason: "quality"}
		errs := map[string]error{"put": m.PutOrder(ctx, text, facts)}
		_, errs["bulk"] = m.PutOrders(ctx, []types.OrderPut{{OrderNo: text, OrderFacts: facts, Merge: &types.OrderMerge{}}})
		_, errs["request"] = owner.CheckPayout(ctx, request)
		request.Order = &facts
		_, errs["copy"] = m.CheckPayout(ctx, request, client.As("owner"))
		_, errs["refund"] = m.ObserveRefund(ctx, text, types.Refund{Money: apitest.CNY("5.00"), Reference: "R1"})
		got, err := m.Order(ctx, text)
		errs["show"] = err
		for entrance, err := range errs {
			if (err != nil) != (want == "") {
				t.Errorf("%s of %+q: %v", entrance, text, err)
			}
		}
		refunded := map[bool]string{false: "5.00", true: "30.00"}[text == earlier]
		if want != "" && (got.OrderNo != want || got.Refunded.Amount != refunded) {
			t.Errorf("%+q shows %+q with a refund of %s", text, got.OrderNo, got.Refunded.Amount)
		}
	}

	unstored := types.PayoutRequest{OrderNo: "U\u200b1", Money: apitest.CNY("2.00"), Reason: "quality", Order: &types.OrderFacts{Customer: "uma", Total: apitest.CNY("80.00")}}
	must(m.RequestPayout(ctx, unstored, client.As("owner")))
	for _, text := range []string{"U1", "\ufeffU1"} {
		if got, err := m.Order(ctx, text); err != nil || len(got.Payouts) != 1 {
			t.Errorf("%+q shows %+v, %v", text, got, err)
		}
	}
}
