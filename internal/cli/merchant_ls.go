package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
)

func (a *app) merchantList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List merchants with their service status and balances", Args: cobra.NoArgs,
		Long: "List merchants, sorted by ID. Only --merchant filters the list; a default merchant from the\n" +
			"configuration does not.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			var all []merchantFacts
			given := *a.Call
			if !a.Given("merchant") {
				given.Merchant = ""
			}
			return given.SeeAll(cmd.Context(), func(_ context.Context, s *call.Session) error {
				all = append(all, factsOfMerchant(s))
				return nil
			}, func() error {
				return print.Listing[merchantFacts]{Name: "merchants", Rows: print.Each(all), Empty: a.Words.Say("none.wallets")}.Show(&a.Printer)
			})
		},
	}
}
