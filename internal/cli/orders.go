package cli

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/records"
)

func (a *app) ordersCommand() *cobra.Command {
	return call.Group("orders", "Import and inspect orders", a.ordersList(), a.ordersSearch(), a.ordersShow(), a.ordersUploads())
}

// orderFacts is an order as scripts read it: the facts, and what payouts did to it.
type orderFacts struct {
	Order       string   `json:"order_no"`
	Merchant    string   `json:"merchant"`
	State       string   `json:"state"`
	Customer    string   `json:"customer_account"` // masked
	Currency    string   `json:"currency"`
	Total       string   `json:"total"`
	Refunded    string   `json:"refunded"`    // as stated or observed, whichever is more
	Compensated string   `json:"compensated"` // by payouts: paid out, and asked for but not paid yet
	PaidOut     string   `json:"paid_out"`
	AskedFor    string   `json:"asked_for"`
	Remaining   string   `json:"remaining"`
	PlacedAt    string   `json:"placed_at"`
	CompletedAt string   `json:"completed_at"`
	Payouts     []string `json:"payouts"`
	Warnings    []string `json:"warnings"`        // that a refund and payouts may be for the same thing
	Payee       string   `json:"payee,omitempty"` // masked

	PaidElsewhere []string `json:"paid_elsewhere,omitempty"` // number, amount, reason, day and note of each record
}

func (a *app) ordersShow() *cobra.Command {
	return &cobra.Command{
		Use: "show ORDER", Short: "Show an order's paid, refunded, compensated and remaining amounts", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.Dial(cmd.Context(), call.Needs{Views: []string{exposure.Name, records.Name}, Orders: true}, func(ctx context.Context, s *call.Session) error {
				if err := s.AtNamed(ctx); err != nil {
					return err
				}
				f, err := orderOf(ctx, s, args[0])
				if err != nil {
					return err
				}
				return a.Facts(f)
			})
		},
	}
}

// orderOf is what the orders say, with what the ledger knows of payouts and refunds on it.
func orderOf(ctx context.Context, s *call.Session, no string) (orderFacts, error) {
	out := orderFacts{Order: no, Merchant: s.ThisMerchant.ID(), Payouts: []string{}, Warnings: []string{}}
	o, err := s.ThisMerchant.Order(ctx, no, s.Fresh)
	if client.IsNotFound(err) && s.Own && s.Profile != nil {
		return out, problem.NotFound("merchant "+out.Merchant+" has no order "+no, s.Call.Hint("orders import FILE"))
	}
	if err != nil {
		return out, err
	}
	out.Order = o.OrderNo
	out.State, out.Customer, out.PlacedAt, out.CompletedAt = cmp.Or(o.StateRead, o.State), o.Customer, s.Local(call.TimeOf(o.PlacedAt)), s.Local(call.TimeOf(o.CompletedAt))
	out.Currency, out.Refunded, out.Compensated = o.Refunded.Currency, o.Refunded.Amount, o.Compensated.Amount
	out.PaidOut, out.AskedFor, out.Payee = o.PaidOut.Amount, o.AskedFor.Amount, o.Payee
	out.Total, out.Remaining = call.AmountAt(o.Paid), call.AmountAt((*types.Money)(o.Remaining))
	out.Payouts = append(out.Payouts, o.Payouts...)
	slices.Sort(out.Payouts)
	for _, e := range o.PaidElsewhere {
		day, _, _ := strings.Cut(s.Local(call.TimeOf(e.PaidAt)), "T")
		out.PaidElsewhere = append(out.PaidElsewhere, strings.Join(strings.Fields(strings.Join([]string{e.Number, e.Money.Amount, e.Reason, day, e.Note}, " ")), " "))
	}
	for _, w := range o.Suspicions {
		over := w.Over.Amount
		if strings.Trim(over, "0.") == "" {
			over = ""
		}
		out.Warnings = append(out.Warnings, s.Call.Words.Say("order.warning", "at", s.Local(call.TimeOf(w.At)), "reference", w.Reference, "refunded", w.Refunded.Amount,
			"compensated", w.Compensated.Amount, "over", over, "payouts", strings.Join(out.Payouts, ", ")))
	}
	return out, nil
}

func (a *app) ordersUploads() *cobra.Command {
	cmd := &cobra.Command{
		Use: "uploads allow|forbid", Short: "Set whether a merchant's owner may import orders",
		Args: cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs), ValidArgs: []string{"allow", "forbid"},
		Long: "Set whether a merchant's owner may import orders, in the console or through the API. It is forbidden by\n" +
			"default, because orders set payout limits and name payees. Agents can never import orders.",
	}
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return d.Give(cmd.Context(), call.Changes(domain.SetOrderUploads{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.SetOrderUploads(ctx, args[0] == "allow", o...)
		}))
	}
	return cmd
}
