package amends_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/client"
)

// Replay a payout from the event log, as for a dispute.
func Example_replay() {
	ctx, dir := context.Background(), valueOf(os.MkdirTemp("", "amends"))
	defer os.RemoveAll(dir)
	ledger := valueOf(amends.Open(ctx, dir, amends.Options{}))
	defer ledger.Close()
	shop, owner := ledger.Client().Merchant("m1"), client.As("owner")
	valueOf(shop.Put(ctx, types.MerchantPut{Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	valueOf(shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "500.00", Currency: "CNY"}, Reference: "bank-1"}))
	valueOf(shop.OpenService(ctx, "1.1", owner))
	order := &types.OrderFacts{State: "completed", Customer: "buyer-1", Total: types.Money{Amount: "80.00", Currency: "CNY"}}
	request := types.PayoutRequest{OrderNo: "1001", Order: order, Money: types.Money{Amount: "12.30", Currency: "CNY"}, Reason: "shipping"}
	no := valueOf(shop.RequestPayout(ctx, request, owner, client.WithKey("ticket-1"))).Value.PayoutNo
	valueOf(shop.ConfirmSMS(ctx, no, valueOf(shop.SandboxCode(ctx, no, owner)).Code, owner))
	valueOf(shop.AwaitPayout(ctx, no))

	r := valueOf(shop.Replay(ctx, no)) // r.Summary says who asked, who approved, and what proves the payment
	var story replay.Story
	valueOf(0, json.Unmarshal(r.Story, &story))
	fmt.Println(story.State, story.Amount, "decided the same again:", story.Decision.Again)
	// Output: PAID 12.30 decided the same again: true
}

func valueOf[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
