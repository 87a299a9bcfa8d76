package amends_test

import (
	"context"
	"fmt"
	"os"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

// slowBank accepts payments, and learns their results later.
type slowBank struct{ accepted chan rails.Payment }

func (slowBank) Name() string { return "slow-bank" }

func (b slowBank) Pay(_ context.Context, p rails.Payment) (rails.Result, error) {
	b.accepted <- p
	return rails.Result{State: rails.Pending}, nil
}

func (slowBank) Query(context.Context, string) (rails.Result, error) {
	return rails.Result{State: rails.Pending}, nil
}

func ExampleLedger_ReportOutcome() {
	ctx, dir := context.Background(), orPanic(os.MkdirTemp("", "amends"))
	defer os.RemoveAll(dir)
	bank, phone := slowBank{make(chan rails.Payment, 1)}, inbox{make(chan string, 1)}
	ledger := orPanic(amends.Open(ctx, dir, amends.Options{Rail: bank, SMS: phone}))
	defer ledger.Close()
	shop, owner := ledger.Client().Merchant("m1"), client.As("owner")
	orPanic(shop.Put(ctx, types.MerchantPut{Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	orPanic(shop.Credit(ctx, types.Movement{Money: cny("500.00"), Reference: "bank-1"}))
	orPanic(shop.OpenService(ctx, "1.1", owner))
	no := orPanic(shop.RequestPayout(ctx, payoutOn(1), owner)).Value.PayoutNo
	orPanic(shop.ConfirmSMS(ctx, no, <-phone.codes, owner))
	payment := <-bank.accepted

	// handle is the worker's step. A message that it does not acknowledge stays in the queue.
	handle := func(message types.RailCallback) string {
		err := ledger.ReportOutcome(ctx, message)
		switch {
		case err == nil:
			return "acknowledged"
		case client.IsFinal(err):
			return "acknowledged, and passed to a person"
		}
		return "kept for another try"
	}
	paid := types.RailCallback{Reference: payment.Reference, Outcome: "paid", Money: cny("12.30"), RailID: "bank-77"}
	returned := types.RailCallback{Reference: payment.Reference, Outcome: "returned", Money: cny("12.30"), RailID: "bank-78"}
	lessCharges := returned
	lessCharges.Money = cny("11.80")
	for _, message := range []types.RailCallback{paid, paid, lessCharges, returned, returned} {
		fmt.Println(handle(message)+":", orPanic(shop.AwaitPayout(ctx, no)).Status, orPanic(shop.Get(ctx)).Available.Amount)
	}
	ledger.Close()
	fmt.Println(handle(returned))
	// Output:
	// acknowledged: PAID 487.70
	// acknowledged: PAID 487.70
	// acknowledged, and passed to a person: PAID 487.70
	// acknowledged: RETURNED 500.00
	// acknowledged: RETURNED 500.00
	// kept for another try
}

// inbox stands in for the owner's phone.
type inbox struct{ codes chan string }

func (inbox) Name() string { return "phone" }

func (i inbox) Send(_ context.Context, m sms.Message) (string, error) {
	i.codes <- m.Code
	return m.Reference, nil
}

func cny(amount string) types.Money { return types.Money{Amount: amount, Currency: "CNY"} }

func payoutOn(order int) types.PayoutRequest {
	facts := &types.OrderFacts{State: "completed", Customer: "buyer-1", Total: cny("80.00")}
	return types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: fmt.Sprint("order-", order), Order: facts}
}

func orPanic[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
