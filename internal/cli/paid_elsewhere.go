package cli

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) paidElsewhereCommand() *cobra.Command {
	return call.Group("paid-elsewhere", "Record compensations that Amends did not pay", a.paidElsewhereAdd(), a.paidElsewhereWithdraw())
}

func (a *app) paidElsewhereAdd() *cobra.Command {
	var order, amount, day string
	var paid types.PaidElsewhereRequest
	cmd := &cobra.Command{
		Use: "add", Short: "Record a compensation that was paid elsewhere", Args: cobra.NoArgs,
		Long: "Record a compensation that was paid in another way, such as a red packet. It counts toward the order's\n" +
			"limits, and a further payout for its reason is a suspected duplicate. No money moves.",
	}
	f := cmd.Flags()
	f.StringVar(&order, "order", "", "order `number`")
	f.StringVar(&amount, "amount", "", "`amount` that was paid")
	f.StringVar(&paid.Reason, "reason", "", "`reason` code (default: it matches every reason)")
	f.StringVar(&day, "paid-on", "", "`day` on which it was paid, such as 2026-03-01")
	f.StringVar(&paid.Note, "note", "", "`text` that says where it was paid")
	f.StringVar(&paid.External, "external", "", "your own `number` for it; a repeated one is recorded only once (default: its day, amount and reason)")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := call.Required(cmd, "order", "amount"); err != nil {
			return err
		}
		return d.Give(cmd.Context(), call.OfMerchant(func(_ context.Context, s *call.Session) (call.Command, error) {
			err := completePaidElsewhere(s, &paid, order, amount, day)
			return call.Command{Type: domain.RecordPaidElsewhere{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return a.withWarnings(s.ThisMerchant.RecordPaidElsewhere(ctx, order, paid, o...))
			}}, err
		}))
	}
	return cmd
}

// completePaidElsewhere adds what depends on the merchant's currency and zone.
func completePaidElsewhere(s *call.Session, paid *types.PaidElsewhereRequest, order, amount, day string) (err error) {
	paid.Money, err = s.Amount(amount)
	if err != nil {
		return err
	}
	if day != "" {
		at, _, err := localday.Bounds(day, s.Zone)
		if err != nil {
			return problem.Usage("invalid --paid-on %s: use a day such as 2026-03-01", day)
		}
		paid.PaidAt = &at
	}
	paid.External = cmp.Or(paid.External, importer.ElsewhereReference(order, day, paid.Money, paid.Reason))
	return nil
}

func (a *app) paidElsewhereWithdraw() *cobra.Command {
	var order string
	cmd := &cobra.Command{
		Use: "withdraw RECORD", Short: "Withdraw the record of a compensation that was paid elsewhere", Args: cobra.ExactArgs(1),
		Long: "Withdraw a record that is wrong. amends orders show lists an order's records with their numbers.",
	}
	cmd.Flags().StringVar(&order, "order", "", "order `number`")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := call.Required(cmd, "order"); err != nil {
			return err
		}
		return d.Give(cmd.Context(), call.Changes(domain.WithdrawPaidElsewhere{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.WithdrawPaidElsewhere(ctx, order, args[0], o...)
		}))
	}
	return cmd
}
