package client_test

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// The owner accepts the agreement in the version that the merchant's policy names. That is 1 here,
// and 1.1 under the built-in policy.
func ExampleMerchant_OpenService() {
	ctx := context.Background()
	shop, err := openWorld(ctx)
	if err != nil {
		panic(err)
	}
	defer shop.Close()
	if err := shop.Register(ctx); err != nil {
		panic(err)
	}

	opened, err := shop.as(owner).Merchant("m1").OpenService(ctx, "1")
	if err != nil {
		panic(err)
	}
	events := opened.Value.Events
	fmt.Println(events[len(events)-1].Type)
	// Output: ServiceOpened
}

// The owner lets Amy pay 100.00 a day, in at most ten payouts.
func ExampleMerchant_SetQuota() {
	shop, ctx, end := exampleShop()
	defer end()

	quota := types.QuotaPut{DailyAmount: &types.Money{Amount: "100.00", Currency: "CNY"}, DailyCount: 10}
	set, err := shop.as(owner).Merchant("m1").SetQuota(ctx, "amy", quota)
	if err != nil {
		panic(err)
	}
	fmt.Println(set.Value.Events[0].Type)
	// Output: QuotaSet
}

// The key comes from the support ticket, so sending the request again cannot pay twice.
func ExampleMerchant_RequestPayout() {
	shop, ctx, end := exampleShop()
	defer end()

	request := types.PayoutRequest{OrderNo: "o1", Reason: "shipping", Money: types.Money{Amount: "12.30", Currency: "CNY"}}
	asked, err := shop.as(agent).Merchant("m1").RequestPayout(ctx, request, client.WithKey("ticket-1"))
	if err != nil {
		panic(err)
	}
	fmt.Println(asked.Value.Status)
	// Output: AWAITING_SMS
}

// The code authorizes the payout. The server then pays it in the background.
func ExampleMerchant_ConfirmSMS() {
	shop, ctx, end := exampleShop()
	defer end()

	m := shop.as(agent).Merchant("m1")
	asked, err := m.RequestPayout(ctx, shipping("o1", "12.30"))
	if err != nil {
		panic(err)
	}
	code, err := shop.code(ctx, asked.Value.PayoutNo) // from the agent's phone
	if err != nil {
		panic(err)
	}
	confirmed, err := m.ConfirmSMS(ctx, asked.Value.PayoutNo, code)
	if err != nil {
		panic(err)
	}
	fmt.Println(confirmed.Value.Status)
	// Output: AUTHORIZED
}

// A request holds its amount until the payout ends.
func ExampleMerchant_Wallet() {
	shop, ctx, end := exampleShop()
	defer end()

	_, err := shop.as(agent).Merchant("m1").RequestPayout(ctx, shipping("o1", "12.30"))
	if err != nil {
		panic(err)
	}
	wallet, err := shop.as(owner).Merchant("m1").Wallet(ctx)
	if err != nil {
		panic(err)
	}
	fmt.Println("available", wallet.Balances[0].Available.Amount, "held", wallet.Balances[0].Held.Amount)
	// Output: available 987.70 held 12.30
}

// A request counts toward the agent's quota at once.
func ExampleMerchant_Quota() {
	shop, ctx, end := exampleShop()
	defer end()

	m := shop.as(agent).Merchant("m1")
	_, err := m.RequestPayout(ctx, shipping("o1", "12.30"))
	if err != nil {
		panic(err)
	}
	quota, err := m.Quota(ctx, "amy")
	if err != nil {
		panic(err)
	}
	fmt.Println("used", quota.Today.Used.Amount, "left", quota.Today.Left.Amount)
	// Output: used 12.30 left 487.70
}
