package operate

import (
	"io"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

func (a *App) backupKey() *cobra.Command {
	return &cobra.Command{
		Use: "key FILE", Short: "Save the recovery key, without which no backup opens", Args: cobra.ExactArgs(1),
		Long: "Write the recovery key to FILE, which must not exist, and record that it was saved. Keep the file away\n" +
			"from this machine and from the backups: whoever has both can read all personal data. A restore takes\n" +
			"it as --secrets.",
		RunE: func(cmd *cobra.Command, args []string) error {
			h, err := a.existingHome(datadir.CreateLedger)
			if err != nil {
				return err
			}
			if h.Contains(args[0]) || backup.Contains(h, args[0]) {
				return problem.Usage("%s is in the data directory or among the backups: choose a file elsewhere", args[0])
			}
			var key backup.RecoveryKey
			if key.Secrets, err = h.ReadSecrets(); err != nil {
				return err
			}
			if b, err := backup.LastDestination(h); err == nil { // the key works without an address
				key.Backup = bucket.Address(b, false)
			}
			content, err := key.File()
			if err != nil {
				return err
			}
			err = call.WriteNewFile(args[0], func(w io.Writer) error {
				if _, err := w.Write(content); err != nil {
					return err
				}
				return a.record(cmd.Context(), types.AccessRecord{Action: string(domain.AccessRecoveryKeyShown), ID: key.Checksum()})
			})
			if err != nil {
				return err
			}
			return a.Done("saved the recovery key in %s: move it off this machine", problem.OneLine(args[0]))
		},
	}
}
