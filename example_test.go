package amends_test

import (
	"context"
	"fmt"
	"os"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// From an empty directory to a paid payout, in the sandbox.
func Example() {
	ctx, dir := context.Background(), must(os.MkdirTemp("", "amends"))
	defer os.RemoveAll(dir)
	ledger := must(amends.Open(ctx, dir, amends.Options{}))
	defer ledger.Close()
	shop, owner, amy := ledger.Client().Merchant("m1"), client.As("owner"), client.As("agent/amy")
	must(shop.Put(ctx, types.MerchantPut{Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	must(shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "500.00", Currency: "CNY"}, Reference: "bank-1"}))
	must(shop.OpenService(ctx, "1.1", owner))
	must(shop.AddAgent(ctx, types.Operator{ID: "amy", Phone: "13900139000"}, owner, client.WithKey("add-amy")))
	must(shop.GrantPermissions(ctx, "amy", []string{"view", "initiate", "export"}, owner))
	must(shop.SetQuota(ctx, "amy", types.QuotaPut{DailyCount: 20}, owner))
	order := &types.OrderFacts{State: "completed", Customer: "buyer-1", Total: types.Money{Amount: "80.00", Currency: "CNY"}}
	request := types.PayoutRequest{OrderNo: "1001", Order: order, Money: types.Money{Amount: "12.30", Currency: "CNY"}, Reason: "shipping"}
	no := must(shop.RequestPayout(ctx, request, amy, client.WithKey("ticket-1"))).Value.PayoutNo
	code := must(shop.SandboxCode(ctx, no, amy)).Code // on a live ledger, Amy gets it by SMS
	must(shop.ConfirmSMS(ctx, no, code, amy))
	record := must(shop.AwaitPayout(ctx, no))
	fmt.Println("balance:", must(shop.Get(ctx)).Available.Amount)
	fmt.Println("quota used:", must(shop.Quota(ctx, "amy")).Today.Used.Amount)
	fmt.Println("record:", record.Status, record.Money.Amount, record.Reason, record.RequestedBy)
	// Output:
	// balance: 487.70
	// quota used: 12.30
	// record: PAID 12.30 shipping agent/amy
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
