package cli

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/projections/exposure"
)

// storedOrder is an imported order as scripts read it.
type storedOrder struct {
	Merchant    string `json:"merchant" col:"merchant"` // empty if all merchants share the order
	Order       string `json:"order_no" col:"order no.,main"`
	Customer    string `json:"customer_account" col:"customer"` // masked
	State       string `json:"state" col:"state"`
	Currency    string `json:"currency" col:""`
	Total       string `json:"total" col:"order total,right,main"`
	Refunded    string `json:"refunded" col:"refunded,right,main"`
	Compensated string `json:"compensated" col:"compensated,right,main"`
	PlacedAt    string `json:"placed_at" col:"placed"`
}

func storedOrderOf(o types.StoredOrder) storedOrder {
	return storedOrder{o.Merchant, o.OrderNo, o.Customer, o.State, o.Total.Currency, o.Total.Amount, o.Refunded.Amount, o.Compensated.Amount, print.MomentAt(o.PlacedAt)}
}

func (a *app) ordersSearch() *cobra.Command {
	var p paging
	cmd := &cobra.Command{
		Use: "search [ORDER|CUSTOMER]", Short: "List imported orders, or find them by number or customer", Args: cobra.MaximumNArgs(1),
		Long: "List a merchant's imported orders, newest first. With an argument, list the order with that number and\n" +
			"the orders of the customer with that account, in any equivalent format; without --merchant, those of\n" +
			"all merchants.",
	}
	p.flags(cmd, "orders", false)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		text := strings.Join(args, "")
		return a.list(cmd, &p, exposure.Name, func(ctx context.Context, s *call.Session, m client.Merchant) error {
			if strings.TrimSpace(text) == "" {
				if err := s.AtNamed(ctx); err != nil {
					return err
				}
				m = s.ThisMerchant
			}
			return show(a, &p, print.Listing[storedOrder]{Name: "orders", Empty: a.Words.Say("none.stored_orders")},
				storedOrderOf, func(of client.Page, o ...client.Option) ([]types.StoredOrder, types.Paging, error) {
					out, err := m.SearchOrders(ctx, text, of, o...)
					return out.Orders, out.Paging, err
				})
		})
	}
	return cmd
}
