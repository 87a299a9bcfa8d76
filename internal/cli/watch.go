package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
)

func (a *app) payoutsWatch() *cobra.Command {
	return &cobra.Command{
		Use: "watch PAYOUT", Short: "Follow a payout until it finishes or needs action", Args: cobra.ExactArgs(1),
		Long: "Follow a payout's events until it finishes or needs action: an SMS code, an approval or repayment of\n" +
			"arrears. The ledger keeps processing meanwhile. The command waits for 30s unless you set --timeout.\n" +
			"Exit code 9 means that the rail has not reported the outcome.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				no, _, err := s.AtPayout(ctx, args[0])
				if err != nil {
					return err
				}
				return s.Watch(ctx, no)
			})
		},
	}
}
