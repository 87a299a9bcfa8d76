package operate

import (
	"context"
	"errors"
	"os"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// BackupCommand copies a ledger, and looks at the copies.
func (a *App) BackupCommand() *cobra.Command {
	var withSecrets bool
	cmd := &cobra.Command{
		Use: "backup DEST", Short: "Back up the ledger to a directory", Args: call.PathOrSubcommand,
		Long: "Back up the data directory into DEST, next to any earlier backups. A backup contains the log up to a\n" +
			"signed checkpoint and the other files that cannot be rebuilt from it, such as personal data, orders,\n" +
			"webhooks and provider settings; docs/reference/data-directory.md lists them. Lost data files are\n" +
			"reported. Full log segments are shared with the previous backup instead of being copied again. An\n" +
			"interrupted backup does not affect earlier ones, and you can delete any backup with rm -r. Data that\n" +
			"several nodes share in the --views database is not included: back that up separately.\n\n" +
			"Secrets are included only with --with-secrets. A backup is unusable without them, so save them with\n" +
			"amends backup key. Backups contain unencrypted personal data: protect them like the\n" +
			"ledger. For a continuous, encrypted backup to a directory or S3, use amends serve --backup-to.",
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			folder, err := a.HomeFolder()
			if err != nil {
				return err
			}
			if there, err := datadir.Home(folder).Exists(); err != nil || !there {
				return errors.Join(err, datadir.Home(folder).None("set the data directory with --home"))
			}
			dest := args[0]
			if continuous.IsAt(ctx, dest) {
				return problem.Usage("the destination is a URL or holds a continuous backup, which only amends serve --backup-to writes: choose a directory of its own")
			}
			if datadir.Home(folder).Contains(dest) {
				return problem.Usage("%s is inside the data directory and would be lost with it: choose a destination outside", dest)
			}
			return a.backUp(ctx, datadir.Home(folder), dest, withSecrets)
		},
	}
	cmd.Flags().BoolVar(&withSecrets, "with-secrets", false, "include the secrets; anyone who has the backup then has full access")
	cmd.AddCommand(a.backupList(), a.backupVerify(), a.backupConfirm(), a.backupKey())
	return cmd
}

func (a *App) backUp(ctx context.Context, h datadir.Home, dest string, withSecrets bool) (err error) {
	made, err := a.makeSet(ctx, h, dest, backup.Options{Now: a.Now(), WithSecrets: withSecrets, Progress: a.byteProgress})
	if err != nil {
		return err
	}
	strangers, err := h.Strangers()
	if err != nil {
		return err
	}
	return a.tellBackup(h, made, strangers)
}

// makeSet makes a set of a ledger, or, if it is served, of a copy that its service makes:
// the service may not see the folder that was named, or be another user's.
func (a *App) makeSet(ctx context.Context, h datadir.Home, dest string, o backup.Options) (made backup.Result, err error) {
	if still, err := a.frozen(ctx, h, false); err != nil {
		return made, err
	} else if still != "" {
		defer func() { err = errors.Join(err, os.RemoveAll(string(still))) }()
		return backup.BackUpFrozen(ctx, still, h, dest, o)
	}
	m, err := datadir.InTurn(ctx, a.Open)
	if err != nil {
		return made, err
	}
	defer func() { err = errors.Join(err, m.Close()) }()
	ctx, unbind := m.Bound(ctx)
	defer unbind()
	return m.Backups(h).BackUp(ctx, dest, o)
}
