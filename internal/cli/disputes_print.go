package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/projections/records"
)

func (a *app) disputesPrint() *cobra.Command {
	var forCustomer bool
	cmd := &cobra.Command{
		Use: "print DISPUTE", Short: "Write a dispute's case file as printable HTML", Args: cobra.ExactArgs(1),
		Long: "Write a dispute's case file as printable HTML to standard output. For a payout number, write that of\n" +
			"the payout's latest dispute. The customer's copy is of the latest one in which the customer has\n" +
			"complained, or else of the latest complaint by the platform or an auditor.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.Dial(cmd.Context(), call.Needs{Views: []string{records.Name}, Items: true}, func(ctx context.Context, s *call.Session) error {
				c, err := findDispute(ctx, s, args[0], forCustomer)
				if err != nil {
					return err
				}
				page, err := s.ThisMerchant.DisputeDocument(ctx, c.Dispute.Dispute, forCustomer, s.Fresh)
				if err == nil {
					_, err = a.Out.Write(page)
				}
				return err
			})
		},
	}
	cmd.Flags().BoolVar(&forCustomer, "for-customer", false, "write the customer's copy, which has nothing internal")
	return cmd
}
