package cli

import (
	"context"
	"slices"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) cancelCommand() *cobra.Command {
	var why string
	var batch bool
	cmd := &cobra.Command{
		Use: "cancel PAYOUT...", Short: "Cancel payouts that have not been submitted to a rail", Args: cobra.MinimumNArgs(1),
		Long: "Cancel payouts that have not been submitted to a rail. If one cannot be cancelled, none is.",
	}
	cmd.Flags().StringVar(&why, "why", "", "`reason` to record in the log")
	cmd.Flags().BoolVar(&batch, "batch", false, "also cancel the payouts that share this one's SMS code")
	d := a.Action(cmd, domain.RoleOwner).Watched(cmd)
	describeRequesterDefault(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if batch && (len(args) > 1 || d.Key != "") { // a retry would find no shared code
			return problem.Usage("--batch takes one payout number, and no --idempotency-key")
		}
		return d.Give(cmd.Context(), call.OfPayout(domain.CancelPayout{}, args[0], func(ctx context.Context, m client.Merchant, no string, o ...client.Option) (call.Result, error) {
			others := args[1:]
			if batch {
				var err error
				if others, err = sharingCode(ctx, m, no); err != nil {
					return call.Result{}, err
				}
			}
			out, err := call.PayoutReceipt(m.CancelWith(ctx, no, others, why, o...))
			if len(others) > 0 {
				out.Also = a.Words.Say("did.cancelled", "n", print.Number(int64(1+len(others))))
			}
			return out, err
		}))
	}
	return cmd
}

// sharingCode returns the other payouts that wait for a payout's code.
func sharingCode(ctx context.Context, m client.Merchant, no string) ([]string, error) {
	p, err := m.Payout(ctx, no)
	if err != nil || p.Waiting == nil {
		return nil, err
	}
	return slices.DeleteFunc(p.Waiting.Payouts, func(other string) bool { return other == p.PayoutNo }), nil
}
