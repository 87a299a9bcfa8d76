package operate

import (
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
)

// destinationFacts is a confirmed destination as scripts read it.
type destinationFacts struct {
	Confirmed string `json:"confirmed"`
}

func (a *App) backupConfirm() *cobra.Command {
	return &cobra.Command{
		Use: "confirm", Short: "Confirm a backup destination that has lost its content", Args: cobra.NoArgs,
		Long: "Confirm that the destination of the continuous backup is the right storage, although it no longer\n" +
			"holds this ledger's backup. Until then the service treats it as unavailable. Afterwards it uploads\n" +
			"everything again, without a restart.\n\n" +
			"Check first that the disk is mounted: a backup into the empty mount point is lost with the machine.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			h, err := a.existingHome(datadir.CreateLedger)
			if err != nil {
				return err
			}
			b, err := backup.LastDestination(h)
			if err != nil {
				return err
			}
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			if err := backup.Confirm(ctx, h, b); err != nil {
				return err
			}
			return a.Facts(destinationFacts{b.String()})
		},
	}
}
