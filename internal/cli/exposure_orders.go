package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/projections/exposure"
)

// exposed is what an order cost beyond the sale, as scripts read it. Paid and
// remaining are empty where nobody said what the customer paid.
type exposed struct {
	Merchant    string `json:"merchant" col:"merchant"`
	Order       string `json:"order_no" col:"order no.,main"`
	Currency    string `json:"currency" col:""`
	Total       string `json:"total" col:"order total,right,main"`
	Refunded    string `json:"refunded" col:"refunded,right,main"` // as stated or observed, whichever is more
	Compensated string `json:"compensated" col:"compensated,right,main"`
	Remaining   string `json:"remaining" col:"remaining,right,main"`
	Payouts     int64  `json:"payouts" col:"payouts,right"`
	Warnings    int64  `json:"warnings" col:"warnings,right"` // that a refund and payouts may be for the same thing
	ChangedAt   string `json:"changed_at" col:"last change"`
	Position    int64  `json:"position" col:"position,right,wide"`
}

func exposedOf(o types.OrderCost) exposed {
	return exposed{
		Merchant: o.Merchant, Order: o.OrderNo, Currency: o.Refunded.Currency, Total: call.AmountAt(o.Paid), Refunded: o.Refunded.Amount,
		Compensated: o.Compensated.Amount, Remaining: call.AmountAt((*types.Money)(o.Remaining)), Payouts: o.Payouts, Warnings: o.Warnings,
		ChangedAt: print.MomentAt(o.ChangedAt), Position: o.Position,
	}
}

func (a *app) ordersList() *cobra.Command {
	var f client.OrderFilter
	var p paging
	cmd := &cobra.Command{
		Use: "ls", Short: "List orders that have payouts or refunds", Args: cobra.NoArgs,
		Long: "List orders that have payouts or refunds, sorted by merchant and order number, with the amounts\n" +
			"paid, refunded, compensated and remaining. --over uses the order's details as of its latest payout\n" +
			"request. To list all imported orders, use amends orders search.",
	}
	cmd.Flags().BoolVar(&f.Over, "over", false, "only orders where refunds and payouts exceed the order total")
	cmd.Flags().BoolVar(&f.Suspicious, "suspicious", false, "only orders with a double-compensation warning")
	cmd.Flags().StringVar(&f.OrderNo, "order", "", "order `number`")
	p.flags(cmd, "orders", false)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return a.list(cmd, &p, exposure.Name, func(ctx context.Context, _ *call.Session, m client.Merchant) error {
			return show(a, &p, print.Listing[exposed]{Name: "orders", Empty: a.Words.Say("none.orders")},
				exposedOf, func(of client.Page, o ...client.Option) ([]types.OrderCost, types.Paging, error) {
					out, err := m.OrdersPage(ctx, f, of, o...)
					return out.Orders, out.Paging, err
				})
		})
	}
	return cmd
}
