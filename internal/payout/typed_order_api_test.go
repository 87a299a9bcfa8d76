package payout_test

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/payout"
)

func TestOnlyAnAgentTypesAnUnknownOrder(t *testing.T) {
	t.Parallel()
	const notAllowed = "ORDER_FACTS_NOT_ALLOWED"
	w, ctx := openShopWith(t, sandboxOnly{}, false), t.Context()
	putOrder(t, w, "lily", "")
	agent := w.As(apitest.Agent).Merchant("m1")
	typing := func(orderNo string) types.PayoutRequest {
		return types.PayoutRequest{OrderNo: orderNo, Order: &types.OrderFacts{Total: apitest.CNY("80.00"), Customer: "rose"}, Reason: "quality", Money: apitest.CNY("5.00")}
	}
	_, err := agent.RequestPayout(ctx, typing("7001"))
	checkCode(t, err, notAllowed)

	policy := testpolicy.Plain("CNY")
	policy.TypedOrders = true
	document := testpolicy.JSON(policy)
	if _, err := w.As(apitest.Platform).PublishPolicy(ctx, "standard", document); err != nil {
		t.Fatal(err)
	}
	dated, nameless := typing("7001"), typing("7001")
	dated.Order.State, nameless.Order.Customer = "completed", "r**"
	for _, q := range []types.PayoutRequest{typing("r1"), typing("#R1"), dated, nameless} {
		_, err = agent.RequestPayout(ctx, q)
		checkCode(t, err, notAllowed)
	}
	_, err = w.As(apitest.Owner).Merchant("m1").RequestPayout(ctx, typing("7001"))
	checkCode(t, err, notAllowed)
	rows, err := agent.Batch(ctx, []types.BatchRequest{{PayoutRequest: typing("7001")}})
	if err != nil {
		t.Fatal(err)
	}
	checkCode(t, rows.Value[0].Problem, notAllowed)

	asked, err := agent.RequestPayout(ctx, typing(" #7001"), client.WithKey("typed"))
	if err != nil || asked.Value.Status != string(domain.AwaitingApproval) {
		t.Fatalf("%+v, %v", asked.Value, err)
	}
	if o, err := agent.Order(ctx, "7001"); err != nil || o.Customer != "" || len(o.Payouts) != 1 {
		t.Errorf("the order is stored, or has another spelling than the shop's: %+v, %v", o, err)
	}
	if err := w.Orders(ctx, "7001"); err != nil {
		t.Fatal(err)
	}
	if again, err := agent.RequestPayout(ctx, typing(" #7001"), client.WithKey("typed")); err != nil || again.Value.PayoutNo != asked.Value.PayoutNo {
		t.Errorf("a retry after the upload gets %+v, %v", again.Value, err)
	}
}

func TestNobodyTypesForAnUnknownMerchant(t *testing.T) {
	t.Parallel()
	var preparer payout.Preparer
	w, err := apitest.Open(t.Context(), func(o *api.Options) { preparer.Ledger = o.Ledger })
	check(t, err)
	t.Cleanup(func() { check(t, w.Close()) })
	preparer.Purchases = &purchase.Registry{SourceOf: func(string) (purchase.Source, error) { return purchase.Source{}, nil }}
	if number, err := preparer.TypedOrderNo(t.Context(), "nobody", "7001"); number != "" || err != nil {
		t.Errorf("got %q, %v", number, err)
	}
}
