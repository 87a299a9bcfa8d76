package cli

import (
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
)

func (a *app) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version", Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			v := a.Build()
			if a.Format == print.AsJSON || a.Format == print.AsJSONL {
				return a.Object(v)
			}
			return print.Listing[call.Build]{Rows: print.Only(v)}.Show(&a.Printer)
		},
	}
}
