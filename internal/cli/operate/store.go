package operate

import (
	"context"
	"errors"
	"os"
	"regexp"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/eventlog/spool"
	"github.com/amends-ledger/amends/internal/problem"
)

// StoreCommand moves the log to another engine.
func (a *App) StoreCommand() *cobra.Command {
	return call.Group("store", "Migrate the log to another event store", a.storeCopy())
}

func (a *App) storeCopy() *cobra.Command {
	var from, to string
	cmd := &cobra.Command{
		Use: "copy --to WHERE", Short: "Copy the log to another event store and verify the copy", Args: cobra.NoArgs,
		Long: "Copy all events, in order, to NATS JetStream (nats://HOST:PORT/STREAM), KurrentDB\n" +
			"(esdb://USER:PASSWORD@HOST:2113) or a data directory. Then verify that the copy has the same events,\n" +
			"Merkle root and folded states. An interrupted copy resumes when you rerun it, and the source is left\n" +
			"intact. To finish the migration, run amends serve --store WHERE.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			return a.copyStore(ctx, from, to)
		},
	}
	cmd.Flags().StringVar(&from, "from", "", "source `store` (default the ledger's current event store)")
	cmd.Flags().StringVar(&to, "to", "", "destination `store`: a URL, a data directory, or the word folder for this ledger's directory")
	return cmd
}

func (a *App) copyStore(ctx context.Context, from, to string) (err error) {
	folder, err := a.HomeFolder()
	if err != nil {
		return err
	}
	if to == "" {
		return problem.Usage("--to is required: use nats://HOST:PORT, esdb://USER:PASSWORD@HOST:2113 or a directory")
	}
	if isMistypedAddress(to) {
		return problem.Usage("--to is not a valid server address: use nats://HOST:PORT or kurrentdb://HOST:PORT, or ./NAME for a directory. In a password, write / as %%2F, ? as %%3F and # as %%23")
	}
	at := func(where string) datadir.Engine {
		e := a.Engine()
		if e.Address = where; where == datadir.OwnFolder {
			e.Address = folder
		} else if settings.CheckStore(where) != nil { // a folder
			e.Address = where
		}
		return e
	}
	var source eventstore.Store
	scratch := os.TempDir()
	if from == "" {
		scratch = folder
		source, err = datadir.Home(folder).OpenLog(ctx)
	} else {
		source, err = datadir.OpenAnywhere(ctx, at(from), true)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, source.Close()) }()
	target, err := datadir.OpenAnywhere(ctx, at(to), false)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, target.Close()) }()
	tail, err := source.Tail(ctx)
	if err != nil {
		return err
	}
	told, over := a.eventProgress(2 * int64(source.Caps().Between(0, tail))) // copied, and compared
	added, err := logcopy.Copy(ctx, source, target, told)
	if err == nil {
		if target.Caps().Shared { // the steps below read it several times
			target = spool.New(target, scratch)
		}
		var same logcopy.SameLog
		if same, err = logcopy.Compare(ctx, source, target, told); err == nil {
			if to != datadir.OwnFolder && settings.CheckStore(to) != nil { // the ledger goes on in that folder
				folder = to
			}
			err = datadir.Home(folder).RecordMove(ctx, source, target)
		}
		if err == nil {
			over()
			a.Note("copied %s, %d in total; both logs have the Merkle root %s and fold to the same %d states", problem.Counted(added, "event"), same.Events, same.Root, same.Streams)
			a.Note("to switch to the copy, run: %s", a.Hint("serve", "--store", settings.StoreShown(to)))
			if settings.StoreShown(to) != to {
				a.Note("replace xxxxx with the store's user and password")
			}
			return nil
		}
	}
	over()
	return err
}

// addressLike matches SCHEME://… and HOST:PORT.
var addressLike = regexp.MustCompile(`^[^/]+(://|:\d+(/|\?|$))`)

// isMistypedAddress reports whether a copy would go into a new directory that is named like a server.
func isMistypedAddress(to string) bool {
	if settings.CheckStore(to) == nil || !addressLike.MatchString(to) {
		return false
	}
	_, err := os.Stat(to)
	return err != nil
}
