package fsck

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
	"github.com/amends-ledger/amends/projections"
)

// compareTree compares the root with the checkpoints, and with what statements say
// of it.
func (f *inspection) compareTree(ctx context.Context, tree *audit.Tree, seals *audit.Seals) error {
	root, err := tree.Root(ctx, tree.Size())
	if err != nil {
		return err
	}
	f.report.Root = root.String()
	named, roots, err := seals.Finish(ctx, tree)
	if err != nil {
		return err
	}
	for _, v := range named.First {
		f.found(Check{"checkpoint", Damaged, eventPlace(v), "I9: " + v.What + more(&named, v.Invariant), "docs/operating/recover.md"})
	}
	public, ok := f.public()
	if !ok {
		f.found(Check{"checkpoint", Noted, f.home.Checkpoints(), "no checkpoint yet: truncation of the log would go undetected", "the next command that changes the ledger signs a checkpoint"})
		return nil
	}
	where := filepath.Join(f.home.Checkpoints(), audit.LatestFile)
	c, ok, err := audit.ReadLatest(f.files, f.home.Checkpoints(), public)
	switch {
	case err != nil:
		f.found(Check{"checkpoint", Damaged, where, err.Error(), "restore the file from a copy"})
	case !ok:
		if lost, err := f.home.LostCheckpoints(ctx, f.store); err != nil {
			return err
		} else if lost {
			f.found(Check{"checkpoint", Damaged, where, datadir.ErrCheckpointsLost.Error(), "restore the newest copy of the checkpoint; or run amends anew checkpoints, which signs the log in its current state"})
			break
		}
		f.found(Check{"checkpoint", Noted, where, "no checkpoint: truncation of the log would go undetected", ""})
	default:
		if err := f.compareCheckpoint(ctx, tree, c, where, roots); err != nil {
			return err
		}
	}
	if f.o.Checkpoint == "" {
		return nil
	}
	b, err := namedfile.Read(f.o.Checkpoint, namedfile.Small)
	if err != nil {
		return err
	}
	given, err := public.Checkpoint(b)
	if err != nil {
		return fmt.Errorf("%s: %w", f.o.Checkpoint, err)
	}
	return f.compareCheckpoint(ctx, tree, given, f.o.Checkpoint, 0)
}

// public is the key that checkpoints are signed with: of the secrets, or where they
// can't be read the one that lies beside the checkpoint.
func (f *inspection) public() (audit.Public, bool) {
	if f.key != nil {
		return f.key.Public, true
	}
	b, err := os.ReadFile(filepath.Join(f.home.Checkpoints(), audit.PublicFile))
	if err != nil {
		return audit.Public{}, false
	}
	p, err := audit.ParsePublic(string(b))
	return p, err == nil
}

func (f *inspection) compareCheckpoint(ctx context.Context, tree *audit.Tree, c audit.Checkpoint, where string, sealed int) error {
	err := tree.Matches(ctx, c)
	var mismatch *audit.Mismatch
	switch {
	case errors.As(err, &mismatch):
		f.found(Check{"checkpoint", Damaged, where, err.Error(), "docs/operating/recover.md"})
		return nil
	case err != nil:
		return err
	}
	what := fmt.Sprintf("covers %d of %d events, and its Merkle root matches the log", c.Size, tree.Size())
	if sealed > 0 {
		what += fmt.Sprintf("; %d roots in sealed statements also match", sealed)
	}
	f.found(Check{Check: "checkpoint", State: Sound, Where: where, What: what})
	for _, fork := range c.Forks {
		f.found(Check{"checkpoint", Noted, where, fmt.Sprintf(
			"data loss was accepted at %s: of %d signed events, %d were kept", fork.At.Format("2006-01-02 15:04:05Z"), fork.Lost, min(fork.Kept, fork.Lost)), ""})
	}
	return nil
}

func (f *inspection) checkCursors(context.Context) error {
	names, err := filepath.Glob(filepath.Join(f.home.Cursors(), "*.cursor"))
	if err != nil {
		return err
	}
	good := 0
	for _, name := range names {
		if _, err := follow.File(name).Load(); err != nil {
			f.found(Check{"cursors", Spoilt, name, err.Error(), "stop the service and delete the file: the log is then reread once from the start"})
			continue
		}
		good++
	}
	if good > 0 && good == len(names) {
		f.sound("cursors", fmt.Sprintf("%d dispatcher cursors, all checksums valid", good))
	}
	return nil
}

// openViews opens the views to be read: a copy of their file, so that nothing is
// changed, or the PostgreSQL database that they are in. nil: there are none yet.
func (f *inspection) openViews(ctx context.Context) (*projections.DB, error) {
	if f.o.Views != "" {
		return f.home.OpenViews(ctx, f.o.Views, projections.Options{})
	}
	if _, err := os.Stat(f.home.Views()); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	path, err := datadir.CopiedSQLite(ctx, f.home.Views(), f.temp)
	if err != nil {
		return nil, err
	}
	return projections.OpenSQLite(path, projections.Options{})
}

// checkViews compares the rows of each view with a replay of the log and with the
// view's second evaluator.
func (f *inspection) checkViews(ctx context.Context) error {
	where, try := f.home.Views(), "stop the service and delete views.db: it is rebuilt from the log"
	if f.o.Views != "" {
		where, try = "the --views database", "amends projections rebuild"
	}
	if f.elsewhere || f.apart != "" && f.o.Views != "" {
		f.found(Check{"views", Noted, where, "not compared, " + f.apart, "amends projections verify"})
		return nil
	}
	if f.o.Quick {
		f.found(Check{"views", Noted, where, "not compared because of --quick", ""})
		return nil
	}
	spoil := func(what string) { f.found(Check{"views", Spoilt, where, what, try}) }
	db, err := f.openViews(ctx)
	if err := keptFrom(ctx, err); err != nil {
		return err
	}
	if err != nil {
		spoil(err.Error())
		return nil
	}
	if db == nil {
		return nil
	}
	defer db.Close()
	views, rows, good := node.Views(), 0, true
	states, _ := projections.Inspect(ctx, db, views, 0) // if they cannot be read, Verify reports it
	var built []*projections.View
	for i, v := range views {
		if states != nil && (states[i].State == projections.Outdated || states[i].State == projections.Unbuilt) { // as after an upgrade
			f.found(Check{"views", Noted, where, fmt.Sprintf("view %s is %s and was not compared", v.Name, states[i].State), "run amends doctor or any list command to build the view from the log"})
			continue
		}
		built = append(built, v)
	}
	verdicts, errs := projections.VerifyTogether(ctx, f.store, db, built)
	for i, v := range built {
		verdict, err := verdicts[i], errs[i]
		if err := keptFrom(ctx, err); err != nil {
			return err
		}
		if err != nil {
			good = false
			spoil(err.Error())
			continue
		}
		rows += verdict.Rows
		for by, differ := range map[string][]projections.Difference{"a replay of the log": verdict.Replay, "the second evaluator": verdict.Evaluator} {
			if len(differ) > 0 {
				good = false
				spoil(fmt.Sprintf("view %s differs from %s: %v; and %d more", v.Name, by, differ[0], len(differ)-1))
			}
		}
	}
	if good {
		f.sound("views", fmt.Sprintf("%d rows, matching a replay and a second evaluator", rows))
	}
	return nil
}

func (f *inspection) checkStrangers(context.Context) error {
	if f.apart != "" {
		f.found(Check{"served", Noted, string(f.of), "key index, snapshots and stored hashes were not checked, " + f.apart + "; they are derived from the log", ""})
	}
	names, err := f.of.Strangers()
	if err != nil {
		return err
	}
	if len(names) > 0 {
		f.found(Check{"folder", Noted, string(f.home), strings.Join(names, ", ") + ": not part of the ledger, not checked", ""})
	}
	return nil
}
