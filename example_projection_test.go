package amends_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// ticketView is a program's own projection: the promises that are paid on each ticket.
type ticketView struct {
	Paid     map[string]int
	Promises map[string]promiseRow // by number
	// The checkpoint. With the event's ID, the ledger notices a position that it no longer has.
	Position int64
	Event    string
}

type promiseRow struct{ Ticket, Standing string }

// note takes the new standing of a promise, which belongs to the ticket of its first payout.
func (v ticketView) note(p *types.EventPayout) {
	row, known := v.Promises[p.PromiseNo]
	if !known {
		row.Ticket = p.External
	}
	if strings.HasPrefix(row.Standing, "paid") { // paid or paid_twice
		v.Paid[row.Ticket]--
	}
	if strings.HasPrefix(p.Standing, "paid") {
		v.Paid[row.Ticket]++
	}
	v.Promises[p.PromiseNo] = promiseRow{row.Ticket, p.Standing}
}

// followTickets keeps the view in a file up to date, for as long as changed returns true.
func followTickets(ctx context.Context, c *client.Client, file string, changed func(ticketView) bool) error {
	view := ticketView{Paid: map[string]int{}, Promises: map[string]promiseRow{}}
	stored, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(stored, &view)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	filter := client.EventFilter{Follow: true, After: view.Position, AfterEvent: view.Event}
	for e, err := range c.Events(ctx, filter) {
		if err != nil {
			return err // POSITION_LOST follows a restore or going live: delete the file to rebuild the view
		}
		if e.Payout == nil || e.Payout.Standing == "" {
			continue
		}
		view.note(e.Payout)
		if e.Payout.Merged != "" {
			view.note(&types.EventPayout{PromiseNo: e.Payout.Merged, Standing: "merged"})
		}
		// Rows and checkpoint are stored together, so no event counts twice. In a database, use one transaction.
		view.Position, view.Event = e.Position, e.ID
		if err := os.WriteFile(file+".new", must(json.Marshal(view)), 0o600); err != nil {
			return err
		}
		if err := os.Rename(file+".new", file); err != nil || !changed(view) {
			return err
		}
	}
	return nil
}

// A projection beside a running ledger. It stops after each payout, and resumes at its checkpoint.
func Example_projection() {
	ctx, dir := context.Background(), must(os.MkdirTemp("", "amends"))
	defer os.RemoveAll(dir)
	ledger := must(amends.Open(ctx, filepath.Join(dir, "ledger"), amends.Options{}))
	defer ledger.Close()
	shop, owner := ledger.Client().Merchant("m1"), client.As("owner")
	must(shop.Put(ctx, types.MerchantPut{Profile: types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: &types.Operator{ID: "boss", Phone: "13800138000"}}))
	must(shop.Credit(ctx, types.Movement{Money: types.Money{Amount: "500.00", Currency: "CNY"}, Reference: "bank-1"}))
	must(shop.OpenService(ctx, "1.1", owner))

	for i, ticket := range []string{"T-1", "T-2", "T-1"} {
		stopped := make(chan error)
		go func() {
			stopped <- followTickets(ctx, ledger.Client(), filepath.Join(dir, "tickets.json"), func(view ticketView) bool {
				paid := view.Paid["T-1"]+view.Paid["T-2"] > i
				if paid {
					fmt.Println(view.Paid)
				}
				return !paid
			})
		}()
		no := must(shop.RequestPayout(ctx, types.PayoutRequest{
			Money: types.Money{Amount: "5.00", Currency: "CNY"}, Reason: "shipping", External: ticket, OrderNo: fmt.Sprint(1001 + i),
			Order: &types.OrderFacts{State: "completed", Customer: fmt.Sprint("buyer-", i), Total: types.Money{Amount: "80.00", Currency: "CNY"}},
		}, owner)).Value.PayoutNo
		must(shop.Confirm(ctx, no, must(shop.SandboxCode(ctx, no, owner)).Code, owner))
		must(0, <-stopped)
	}
	// Output:
	// map[T-1:1]
	// map[T-1:1 T-2:1]
	// map[T-1:2 T-2:1]
}
