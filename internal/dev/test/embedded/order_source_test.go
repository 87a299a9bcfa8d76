package embedded_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func TestOwnOrderSource(t *testing.T) {
	t.Parallel()
	ctx, owner := t.Context(), client.As("owner")
	var state atomic.Value
	ledger := must(amends.Open(ctx, t.TempDir(), amends.Options{Orders: func(_ context.Context, _, orderNo string) (*types.OrderFacts, error) {
		switch state.Load() {
		case "down":
			return nil, errors.New("connection refused")
		case "deleted":
			return nil, nil
		}
		return &types.OrderFacts{State: state.Load().(string), Customer: "buyer-" + orderNo, Total: types.Money{Amount: "80.00", Currency: "CNY"}}, nil
	}}))
	defer ledger.Close()
	shop := ledger.Client().Merchant("m1")
	must(ledger.Client().PublishPolicy(ctx, "standard", testpolicy.Only(`{"order_required":true,"order_states_denied":["refunded"]}`)))
	profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}
	must(shop.Put(ctx, types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	must(shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "500.00", Currency: "CNY"}, Reference: "bank-1"}))
	must(shop.OpenService(ctx, "1.1", owner))

	for later, want := range map[string]string{"paid": "", "refunded": "ORDER_STATE_FORBIDDEN", "deleted": "ORDER_MISSING"} {
		state.Store("paid")
		request := types.PayoutRequest{Money: types.Money{Amount: "5.00", Currency: "CNY"}, Reason: "shipping", OrderNo: "o-" + later}
		no := must(shop.RequestPayout(ctx, request, owner, client.WithKey(later))).Value.PayoutNo

		state.Store("down")
		if again := must(shop.RequestPayout(ctx, request, owner, client.WithKey(later))).Value.PayoutNo; again != no {
			t.Errorf("a retry while the source is down got %s, want %s", again, no)
		}

		state.Store(later)
		_, err := shop.Confirm(ctx, no, must(shop.SandboxCode(ctx, no, owner)).Code, owner)
		if p, refused := errors.AsType[*types.Problem](err); refused && p.Code != want || !refused && (err != nil || want != "") {
			t.Errorf("an order that is %s at the confirmation: got %v, want %q", later, err, want)
		}
	}
}
