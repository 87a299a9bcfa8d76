package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) refundCommand() *cobra.Command {
	return call.Group("refund", "Record refunds to detect double compensation", a.refundObserve(), a.refundCorrect(), a.refundReverse())
}

func (a *app) refundObserve() *cobra.Command {
	var order, amount, reference string
	cmd := &cobra.Command{
		Use: "observe", Short: "Record a refund on an order", Args: cobra.NoArgs,
		Long: "Record a refund on an order. A warning is printed if the order has payouts, is unknown, or has refunds\n" +
			"above its total. Each reference is recorded only once; to change its amount, use amends refund correct.\n" +
			"Use --check before refunding to get the warnings without recording anything.",
	}
	f := cmd.Flags()
	f.StringVar(&order, "order", "", "order `number`")
	f.StringVar(&amount, "amount", "", "refunded `amount`")
	f.StringVar(&reference, "reference", "", "unique refund `number`; a repeated one is recorded only once")
	d := a.Action(cmd, domain.RolePlatform)
	f.BoolVar(&d.Check, "check", false, "dry run: show warnings without recording anything")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if order == "" || amount == "" || reference == "" {
			return problem.Usage("--order, --amount and --reference are required")
		}
		return d.Give(cmd.Context(), call.OfMerchant(func(_ context.Context, s *call.Session) (call.Command, error) {
			m, err := s.Amount(amount)
			refund := types.Refund{Money: m, Reference: reference}
			return call.Command{Type: domain.ObserveRefund{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return a.withWarnings(s.ThisMerchant.ObserveRefund(ctx, order, refund, o...))
			}, Dry: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				checked, err := s.ThisMerchant.CheckRefund(ctx, order, refund, o...)
				return a.withWarnings(client.Answer[types.Changed]{Value: checked}, err)
			}}, err
		}))
	}
	return cmd
}

func (a *app) refundCorrect() *cobra.Command {
	var amount string
	cmd := a.refundCorrection(&cobra.Command{
		Use: "correct", Short: "Correct the amount of a recorded refund",
		Long: "Set the amount of a refund that amends refund observe recorded. The original report stays in the log.\n" +
			"To correct a refund that came from an orders file, import the order with its refunded column.",
	}, &amount)
	cmd.Flags().StringVar(&amount, "amount", "", "`amount` that was really refunded")
	return cmd
}

func (a *app) refundReverse() *cobra.Command {
	zero := "0"
	return a.refundCorrection(&cobra.Command{
		Use: "reverse", Short: "Reverse a refund that failed or was recorded by mistake",
		Long: "Set the amount of a recorded refund to zero. Its reference stays booked: if the refund is made after\n" +
			"all, use amends refund correct.",
	}, &zero)
}

// refundCorrection completes a command that sets a refund to amount.
func (a *app) refundCorrection(cmd *cobra.Command, amount *string) *cobra.Command {
	var order, reference string
	cmd.Args = cobra.NoArgs
	cmd.Flags().StringVar(&order, "order", "", "order `number`")
	cmd.Flags().StringVar(&reference, "reference", "", "`number` that the refund was recorded with")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if order == "" || reference == "" {
			return problem.Usage("--order and --reference are required")
		}
		if *amount == "" {
			return problem.Usage("--amount is required")
		}
		return d.Give(cmd.Context(), call.OfMerchant(func(_ context.Context, s *call.Session) (call.Command, error) {
			m, err := s.Amount(*amount)
			return call.Command{Type: domain.CorrectRefund{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return a.withWarnings(s.ThisMerchant.CorrectRefund(ctx, order, types.RefundCorrection{Money: m, Reference: reference}, o...))
			}}, err
		}))
	}
	return cmd
}
