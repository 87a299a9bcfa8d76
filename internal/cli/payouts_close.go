package cli

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
)

func (a *app) payoutsClose() *cobra.Command {
	var why string
	var paidElsewhere bool
	cmd := &cobra.Command{
		Use: "close PAYOUT...", Short: "Record that the customers of unpaid payouts will not be paid", Args: cobra.MinimumNArgs(1),
		Long: "Record that the customers of unpaid payouts will not be paid, and why. The payouts leave To do and\n" +
			"amends payouts ls --unpaid. They must belong to one merchant. A payout that its provider has refused\n" +
			"so far is not sent again. Cancel one that is not submitted yet; any other that is not unpaid is ignored.\n" +
			"A closed payout can still be replaced, with an approval. To close the rest of an upheld case, give the\n" +
			"case's ID, such as PAYOUT-D1.",
	}
	cmd.Flags().StringVar(&why, "why", "", "`reason` to record in the log")
	cmd.Flags().BoolVar(&paidElsewhere, "paid-elsewhere", false, "the case's rest was paid outside the ledger, as the order's records since the complaint show")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := call.Required(cmd, "why"); err != nil {
			return err
		}
		closing := nobodys(call.OfPayout(domain.CloseUnpaid{}, args[0], func(ctx context.Context, m client.Merchant, first string, o ...client.Option) (call.Result, error) {
			all := []string{first}
			for _, no := range args[1:] {
				all = append(all, strings.ToUpper(no))
			}
			if paidElsewhere {
				return call.Receipt(m.CloseAsPaidElsewhere(ctx, all, why, o...))
			}
			return call.Receipt(m.CloseUnpaid(ctx, all, why, o...))
		}))
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			c, err := closing(ctx, s)
			c.Payout = "" // or the command would wait for the outcome of a pending transfer
			return c, err
		})
	}
	return cmd
}
