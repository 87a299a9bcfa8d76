package client_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

var asOwner, asAmy = client.As("owner"), client.As("agent/amy")

// newShop registers a merchant with 1,000.00 on a sandbox ledger. For a server, get the client from client.New.
func newShop(ctx context.Context) (shop client.Merchant, end func()) {
	dir := valueOf(os.MkdirTemp("", "amends"))
	ledger := valueOf(amends.Open(ctx, dir, amends.Options{}))
	shop = ledger.Client().Merchant("m1")
	valueOf(shop.Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"},
		Owner:   &types.Operator{ID: "boss", Phone: "13800138000"},
	}))
	valueOf(shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "1000.00", Currency: "CNY"}, Reference: "bank-1"}))
	return shop, func() { _, _ = ledger.Close(), os.RemoveAll(dir) }
}

// openShop is newShop with an open service, and the agent Amy, who may pay 500.00 a day.
func openShop(ctx context.Context) (shop client.Merchant, end func()) {
	shop, end = newShop(ctx)
	valueOf(shop.OpenService(ctx, "1.1", asOwner))
	valueOf(shop.AddAgent(ctx, types.Operator{ID: "amy", Phone: "13900139000"}, asOwner))
	valueOf(shop.GrantPermissions(ctx, "amy", []string{"view", "initiate", "export"}, asOwner))
	valueOf(shop.SetQuota(ctx, "amy", types.QuotaPut{DailyAmount: &types.Money{Amount: "500.00", Currency: "CNY"}}, asOwner))
	return shop, end
}

// postage is a request on an order of 300.00.
func postage(order, amount string) types.PayoutRequest {
	return types.PayoutRequest{
		OrderNo: order, Reason: "shipping", Money: types.Money{Amount: amount, Currency: "CNY"},
		Order: &types.OrderFacts{State: "completed", Customer: "buyer-of-" + order, Total: types.Money{Amount: "300.00", Currency: "CNY"}},
	}
}

func valueOf[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// A payout is requested with a key of your own, confirmed with the agent's SMS code, and found again.
func Example() {
	ctx := context.Background()
	shop, end := openShop(ctx)
	defer end()

	key := client.NewKey() // store it with the intent, before the call
	asked := valueOf(shop.RequestPayout(ctx, postage("o1", "12.30"), asAmy, client.WithKey(key))).Value
	fmt.Println(asked.Status, "code sent to", asked.Phone)

	code := valueOf(shop.SandboxCode(ctx, asked.PayoutNo, asAmy)).Code // on a live ledger, Amy gets it by SMS
	fmt.Println(valueOf(shop.ConfirmSMS(ctx, asked.PayoutNo, code, asAmy)).Value.Status)

	found := valueOf(shop.Payout(ctx, asked.PayoutNo))
	fmt.Println(found.Money.Amount, found.Money.Currency, found.RequestedBy)
	// Output:
	// AWAITING_SMS code sent to 139****9000
	// AUTHORIZED
	// 12.30 CNY agent/amy
}

// A refusal names every rule that failed. It is stored, so the same key gets it again.
func ExampleProblem() {
	ctx := context.Background()
	shop, end := openShop(ctx)
	defer end()

	_, err := shop.RequestPayout(ctx, postage("o1", "600.00"), asAmy, client.WithKey("ticket-1"))
	if p, ok := errors.AsType[*client.Problem](err); ok {
		for _, f := range p.Failures {
			fmt.Println(f.Rule, f.Name, "asked", f.Asked, "limit", f.Limit)
		}
	}
	// Output:
	// AMOUNT_ABOVE_MAX amount_max asked 600.00 limit 200.00
	// ORDER_AMOUNT_EXCEEDED order_percent_max asked 600.00 limit 300.00
	// QUOTA_EXCEEDED daily_amount asked 600.00 limit 500.00
}

// If the outcome is unknown, send the request again with the same key, never with a new one.
func ExampleOutcomeUnknown() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	shop, end := newShop(ctx)
	defer end()

	credit := func(key string) error {
		_, err := shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "5.00", Currency: "CNY"}, Reference: "bank-2"}, client.WithKey(key))
		return err
	}
	key := client.NewKey() // store it before the call, so that another process can continue
	err := credit(key)
	for err != nil && !client.IsFinal(err) && ctx.Err() == nil {
		time.Sleep(time.Second)
		err = credit(key)
	}
	fmt.Println(err)
	// Output: <nil>
}

// A list fetches page after page, for as long as the loop runs.
func ExampleMerchant_Payouts() {
	ctx := context.Background()
	shop, end := openShop(ctx)
	defer end()

	valueOf(shop.RequestPayout(ctx, postage("o1", "3.00"), asAmy, client.WithKey("ticket-1")))
	valueOf(shop.RequestPayout(ctx, postage("o2", "3.00"), asAmy, client.WithKey("ticket-2")))
	for p, err := range shop.Payouts(ctx, client.PayoutFilter{Statuses: []string{"AWAITING_SMS"}}) {
		if err != nil {
			panic(err)
		}
		fmt.Println(p.OrderNo, p.Money.Amount)
	}
	// Output:
	// o2 3.00
	// o1 3.00
}

// The owner accepts the agreement in the version that the merchant's policy names.
func ExampleMerchant_OpenService() {
	ctx := context.Background()
	shop, end := newShop(ctx)
	defer end()

	events := valueOf(shop.OpenService(ctx, "1.1", asOwner)).Value.Events
	fmt.Println(events[len(events)-1].Type)
	// Output: ServiceOpened
}

// The owner lets Amy pay 100.00 a day, in at most ten payouts.
func ExampleMerchant_SetQuota() {
	ctx := context.Background()
	shop, end := openShop(ctx)
	defer end()

	quota := types.QuotaPut{DailyAmount: &types.Money{Amount: "100.00", Currency: "CNY"}, DailyCount: 10}
	fmt.Println(valueOf(shop.SetQuota(ctx, "amy", quota, asOwner)).Value.Events[0].Type)
	// Output: QuotaSet
}

// The key comes from the support ticket, so sending the request again cannot pay twice.
func ExampleMerchant_RequestPayout() {
	ctx := context.Background()
	shop, end := openShop(ctx)
	defer end()

	asked := valueOf(shop.RequestPayout(ctx, postage("o1", "12.30"), asAmy, client.WithKey("ticket-1")))
	fmt.Println(asked.Value.Status)
	// Output: AWAITING_SMS
}

// The code authorizes the payout. The server then pays it in the background.
func ExampleMerchant_ConfirmSMS() {
	ctx := context.Background()
	shop, end := openShop(ctx)
	defer end()

	no := valueOf(shop.RequestPayout(ctx, postage("o1", "12.30"), asAmy, client.WithKey("ticket-1"))).Value.PayoutNo
	code := valueOf(shop.SandboxCode(ctx, no, asAmy)).Code // on a live ledger, Amy gets it by SMS
	fmt.Println(valueOf(shop.ConfirmSMS(ctx, no, code, asAmy)).Value.Status)
	// Output: AUTHORIZED
}

// A request holds its amount until the payout ends.
func ExampleMerchant_Wallet() {
	ctx := context.Background()
	shop, end := openShop(ctx)
	defer end()

	valueOf(shop.RequestPayout(ctx, postage("o1", "12.30"), asAmy, client.WithKey("ticket-1")))
	balance := valueOf(shop.Wallet(ctx, asOwner)).Balances[0]
	fmt.Println("available", balance.Available.Amount, "held", balance.Held.Amount)
	// Output: available 987.70 held 12.30
}

// A request counts toward the agent's quota at once.
func ExampleMerchant_Quota() {
	ctx := context.Background()
	shop, end := openShop(ctx)
	defer end()

	valueOf(shop.RequestPayout(ctx, postage("o1", "12.30"), asAmy, client.WithKey("ticket-1")))
	today := valueOf(shop.Quota(ctx, "amy", asAmy)).Today
	fmt.Println("used", today.Used.Amount, "left", today.Left.Amount)
	// Output: used 12.30 left 487.70
}

func printRequests(ctx context.Context, shop client.Merchant) error {
	for e, err := range shop.Events(ctx, client.EventFilter{Types: []string{"PayoutRequested"}}) {
		if err != nil {
			return err
		}
		body, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			return err
		}
		if requested, ok := body.(domain.PayoutRequested); ok {
			fmt.Println(requested.OrderNo, requested.Money, requested.Reason)
		}
	}
	return nil
}

// domain.Decode turns an event's data into its Go type.
func ExampleMerchant_Events() {
	ctx := context.Background()
	shop, end := openShop(ctx)
	defer end()

	valueOf(shop.RequestPayout(ctx, postage("o1", "12.30"), asAmy, client.WithKey("ticket-1")))
	if err := printRequests(ctx, shop); err != nil {
		panic(err)
	}
	// Output: o1 CNY 12.30 shipping
}
