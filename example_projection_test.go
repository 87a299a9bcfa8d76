package amends_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/shopspring/decimal"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// ticketView is a program's own projection: the net amount paid on each ticket.
type ticketView struct {
	Net    map[string]decimal.Decimal
	Cursor string
}

// followTickets keeps the view in a file up to date, until ctx ends or an outage lasts too long. It is always
// safe to call it again. To rebuild the view, delete the file.
func followTickets(ctx context.Context, c *client.Client, file string, changed func(ticketView)) error {
	var view ticketView
	stored, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(stored, &view)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return c.Subscribe(ctx, view.Cursor, func(batch client.EventBatch) error {
		if batch.Reset { // the first run, a rebuild, a restore, or going live
			view.Net = map[string]decimal.Decimal{}
		}
		for _, e := range batch.Events {
			if p := e.Payout; p != nil && p.NetAmount != "" {
				view.Net[p.External] = view.Net[p.External].Add(decimal.RequireFromString(p.NetAmount))
			}
		}
		// Rows and cursor are stored together, so no event counts twice. In a database, use one transaction.
		view.Cursor = batch.Cursor
		if err := os.WriteFile(file+".new", checked(json.Marshal(view)), 0o600); err != nil {
			return err
		}
		if err := os.Rename(file+".new", file); err != nil {
			return err
		}
		changed(view)
		return nil
	})
}

// A projection beside a running ledger. It stops after each payout, and resumes at its cursor.
func Example_projection() {
	ctx, dir := context.Background(), checked(os.MkdirTemp("", "amends"))
	defer os.RemoveAll(dir)
	ledger := checked(amends.Open(ctx, filepath.Join(dir, "ledger"), amends.Options{}))
	defer ledger.Close()
	shop, owner := ledger.Client().Merchant("m1"), client.As("owner")
	checked(shop.Put(ctx, types.MerchantPut{Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	checked(shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "500.00", Currency: "CNY"}, Reference: "bank-1"}))
	checked(shop.OpenService(ctx, "1.1", owner))

	for i, ticket := range []string{"T-1", "T-2", "T-1"} {
		no := checked(shop.RequestPayout(ctx, types.PayoutRequest{
			Money: types.Money{Amount: "5.00", Currency: "CNY"}, Reason: "shipping", External: ticket, OrderNo: fmt.Sprint(1001 + i),
			Order: &types.OrderFacts{State: "completed", Customer: fmt.Sprint("buyer-", i), Total: types.Money{Amount: "80.00", Currency: "CNY"}},
		}, owner, client.WithKey(fmt.Sprint("request-", i)))).Value.PayoutNo
		checked(shop.ConfirmSMS(ctx, no, checked(shop.SandboxCode(ctx, no, owner)).Code, owner))

		following, stop := context.WithCancel(ctx)
		err := followTickets(following, ledger.Client(), filepath.Join(dir, "tickets.json"), func(view ticketView) {
			if view.Net["T-1"].Add(view.Net["T-2"]).IntPart() == int64(5*(i+1)) {
				fmt.Println(view.Net)
				stop()
			}
		})
		stop()
		if !errors.Is(err, context.Canceled) {
			panic(err)
		}
	}
	// Output:
	// map[T-1:5]
	// map[T-1:5 T-2:5]
	// map[T-1:10 T-2:5]
}

func checked[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
