package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
)

func (a *app) payoutsVoidTests() *cobra.Command {
	return &cobra.Command{
		Use: "void-tests", Short: "Void the tests of a merchant that is live already", Args: cobra.NoArgs,
		Long: "Void the tests that a merchant kept when an earlier release took it live. They then count for no\n" +
			"limit, task or report, and the wallet gets back what the sandbox took. Real and imported payouts stay.\n" +
			"This cannot be undone.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				if err := s.AtNamed(ctx); err != nil {
					return err
				}
				result, err := s.ThisMerchant.VoidTests(ctx)
				if err != nil {
					return err
				}
				if a.Format != print.AsTable {
					return a.Object(result)
				}
				_, err = fmt.Fprintf(a.Out, "%s %s\n", a.Painter(a.Out).Good("✓"), a.Words.Say("payouts.voided", "n", result.Voided))
				return err
			})
		},
	}
}
