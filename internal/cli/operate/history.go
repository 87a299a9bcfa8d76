package operate

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/restore/rollback"
)

// HistoryCommand is the way out when the log, the shared database and the data directory disagree.
func (a *App) HistoryCommand() *cobra.Command {
	return call.Group("history", "Recover from a rolled-back log or database", a.historyAccept())
}

// acceptedFacts is the result of history accept, as scripts read it.
type acceptedFacts struct {
	Epoch     string `json:"epoch"`
	Started   string `json:"new_epoch_cause"` // empty: the epoch is not new
	Common    uint64 `json:"last_common_position"`
	Database  bool   `json:"database_changed"`
	Directory bool   `json:"directory_changed"`
}

func (a *App) historyAccept() *cobra.Command {
	return &cobra.Command{
		Use: "accept", Short: "Accept the log as it is now, after a rollback", Args: cobra.NoArgs,
		Long: "Accept the log as it is now, after LOG_BEHIND, DATABASE_BEHIND, DATABASE_OTHER_EPOCH or\n" +
			"DIRECTORY_OTHER_EPOCH. If a newer copy of the log or the database exists, put that back instead.\n\n" +
			"Stop all nodes first. If the log or the shared database has lost data, the command starts a new\n" +
			"epoch, and a live ledger enters recovery mode. It then moves the database and this data directory\n" +
			"to the log's epoch. Run it on each other node too, or give them empty directories. It changes\n" +
			"nothing if everything matches.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			h, err := a.existingHome("set the data directory with --home")
			if err != nil {
				return err
			}
			done, err := datadir.InTurn(ctx, func(ctx context.Context) (rollback.Accepted, error) {
				return rollback.Accept(ctx, h, rollback.Options{Store: a.Engine(), Views: a.Views, Now: a.Now()})
			})
			switch {
			case err != nil:
				return err
			case a.Format != print.AsTable:
				return a.Facts(acceptedFacts{done.Epoch.ID, string(done.Cause), uint64(done.Epoch.Common), done.Database, done.Directory})
			case done.Cause != "":
				return a.Done("started epoch %s after position %d; next: amends recover", done.Epoch.ID, done.Epoch.Common)
			case done.Database || done.Directory:
				return a.Done("this node now uses epoch %s", done.Epoch.ID)
			}
			return a.Done("the log, the database and the data directory match; nothing was changed")
		},
	}
}
