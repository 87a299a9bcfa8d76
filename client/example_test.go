package client_test

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// exampleShop is a server with a merchant m1 that is ready to pay.
func exampleShop() (w *world, ctx context.Context, end func()) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	w, err := openWorld(ctx)
	if err == nil {
		err = w.open(ctx)
	}
	if err != nil {
		panic(err)
	}
	return w, ctx, func() { _ = w.Close(); cancel() }
}

// A payout is asked for with a key of one's own, confirmed with the code that the
// operator got, and found again.
func Example() {
	shop, ctx, end := exampleShop()
	defer end()

	c, err := client.New(shop.http.URL, client.Options{Tokens: agent})
	if err != nil {
		panic(err)
	}
	m := c.Merchant("m1")
	key := client.NewKey() // stored beside the intent, before the call
	asked, err := m.RequestPayout(ctx, types.PayoutRequest{
		Money: types.Money{Amount: "12.30", Currency: "CNY"}, Reason: "shipping", Entry: "order_detail", OrderNo: "o1",
	}, client.WithKey(key))
	if err != nil {
		panic(err)
	}
	fmt.Println(asked.Value.Status, "code sent to", asked.Value.Phone)

	code, err := shop.code(ctx, asked.Value.PayoutNo) // from the operator's phone
	if err != nil {
		panic(err)
	}
	confirmed, err := m.ConfirmSMS(ctx, asked.Value.PayoutNo, code)
	if err != nil {
		panic(err)
	}
	fmt.Println(confirmed.Value.Status)

	found, err := m.Payout(ctx, asked.Value.PayoutNo)
	if err != nil {
		panic(err)
	}
	fmt.Println(found.Money.Amount, found.Money.Currency, found.RequestedBy)
	// Output:
	// AWAITING_SMS code sent to +86****9000
	// AUTHORIZED
	// 12.30 CNY agent/amy
}

// A refusal names every rule that failed. It is an answer, so the same key gets it again.
func ExampleProblem() {
	shop, ctx, end := exampleShop()
	defer end()

	m := shop.as(agent).Merchant("m1")
	_, err := m.RequestPayout(ctx, types.PayoutRequest{
		Money: types.Money{Amount: "600.00", Currency: "CNY"}, Reason: "shipping", Entry: "order_detail", OrderNo: "o1",
	})
	var p *client.Problem
	if errors.As(err, &p) {
		for _, f := range p.Failures {
			fmt.Println(f.Rule, f.Name, "asked", f.Asked, "limit", f.Limit)
		}
	}
	// Output:
	// AMOUNT_ABOVE_MAX amount_max asked 600.00 limit 200.00
	// ORDER_AMOUNT_EXCEEDED order_percent_max asked 600.00 limit 300.00
	// QUOTA_EXCEEDED daily_amount asked 600.00 limit 500.00
}

// What to do when nobody can tell: ask again with the same key, never with a new one.
func ExampleOutcomeUnknown() {
	shop, ctx, end := exampleShop()
	defer end()

	m := shop.as(platform).Merchant("m1")
	credit := func(key string) error {
		_, err := m.Credit(ctx, types.Movement{Money: types.Money{Amount: "5.00", Currency: "CNY"}, Reference: "bank-2"}, client.WithKey(key))
		return err
	}
	key := client.NewKey() // stored before the call, so that another process can continue
	err := credit(key)
	for err != nil && !client.IsFinal(err) && ctx.Err() == nil {
		time.Sleep(time.Second)
		err = credit(key)
	}
	fmt.Println(err)
	// Output: <nil>
}

// Lists are read page by page, for as long as somebody asks for more.
func ExampleMerchant_Payouts() {
	shop, ctx, end := exampleShop()
	defer end()

	m := shop.as(agent).Merchant("m1")
	for _, order := range []string{"o1", "o2"} {
		_, err := m.RequestPayout(ctx, types.PayoutRequest{Money: types.Money{Amount: "3.00", Currency: "CNY"}, Reason: "shipping", Entry: "order_detail", OrderNo: order})
		if err != nil {
			panic(err)
		}
	}
	for p, err := range m.Payouts(ctx, client.PayoutFilter{Statuses: []string{"AWAITING_SMS"}}) {
		if err != nil {
			panic(err)
		}
		fmt.Println(p.OrderNo, p.Money.Amount)
	}
	// Output:
	// o2 3.00
	// o1 3.00
}
