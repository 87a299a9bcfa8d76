package client_test

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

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
