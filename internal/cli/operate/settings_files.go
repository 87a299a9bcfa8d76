package operate

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cluster/filesync"
	"github.com/amends-ledger/amends/internal/cluster/replication"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *App) configPush() *cobra.Command {
	return &cobra.Command{
		Use: "push FILE", Short: "Publish this node's version of a settings file to all nodes", Args: cobra.ExactArgs(1),
		Long: "Publish this node's version of a settings file to all nodes, replacing theirs. Use it after the error\n" +
			settings.CodeDiffer + "; other edits are shared automatically. FILE is relative to the data directory.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.changeSharedFile(cmd.Context(), args[0], replication.Push, domain.AccessConnectionSaved, "config.pushed")
		},
	}
}

func (a *App) configRemove() *cobra.Command {
	return &cobra.Command{
		Use: "rm FILE", Short: "Remove a settings file from all nodes", Args: cobra.ExactArgs(1),
		Long: "Remove a settings file, such as that of a notification channel, from all nodes. In a cluster, a file\n" +
			"that is only deleted locally is downloaded again. FILE is relative to the data directory.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.changeSharedFile(cmd.Context(), args[0], replication.Remove, domain.AccessConnectionRemoved, "config.removed")
		},
	}
}

func (a *App) changeSharedFile(ctx context.Context, name string, change func(context.Context, datadir.Home, string) error, action domain.AccessAction, done string) error {
	folder, err := a.HomeFolder()
	if err != nil {
		return err
	}
	ctx, cancel := a.Bounded(ctx)
	defer cancel()
	h, name := datadir.Home(folder), filepath.ToSlash(filepath.Clean(name))
	id := settings.RecordID(folder, name)
	switch err := change(ctx, h, name); {
	case errors.Is(err, filesync.ErrNotShared):
		return problem.Usage("%v; FILE must match one of %s", err, strings.Join(replication.Patterns(h), ", "))
	case errors.Is(err, fs.ErrNotExist):
		return problem.NotFound(name+" not found in "+folder, "give the path relative to the data directory, such as rails/bank.yaml")
	case err != nil:
		return err
	case id != "": // afterwards, since these commands repair a ledger that does not open
		a.recordDone(ctx, types.AccessRecord{Action: string(action), ID: id})
	}
	return a.Done("%s", a.Words.Say(done, "file", name))
}
