package operate

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/restore/rollback"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/internal/storage/vfs/overlay"
)

// bound is a checkpoint that must not be lost.
type bound struct {
	where string
	audit.Checkpoint
}

// findBounds reads every checkpoint that is known of. A set may have more than one with
// a later name: clocks go wrong.
func (r *restorer) findBounds(dest string) error {
	sets, err := fileset.Sets(dest)
	if err != nil {
		return err
	}
	files := overlay.New() // backups may be on a disk that can only be read
	c, found, err := audit.ReadLatest(files, r.home.Checkpoints(), r.public)
	if err != nil {
		return err
	}
	if found {
		r.bounds = append(r.bounds, bound{"directory " + string(r.home), c})
	}
	for _, s := range sets {
		later := s.Name() > r.set.Name()
		if !later && s.Wrong == nil && s.Events <= r.set.Events {
			continue
		}
		c, found, err := audit.ReadLatest(files, filepath.Join(s.Dir, "checkpoints"), r.public)
		switch {
		case err == nil && found:
			r.bounds = append(r.bounds, bound{"backup " + s.Name(), c})
		case later && !r.o.acceptLoss:
			return mayLose(s, r.set, err)
		}
	}
	if err := r.boundByNewest(); err != nil || r.o.checkpoint == "" {
		return err
	}
	b, err := namedfile.Read(r.o.checkpoint, namedfile.Small)
	if err != nil {
		return err
	}
	c, err = r.public.Checkpoint(b)
	if err != nil {
		return fmt.Errorf("%s: %w", r.o.checkpoint, err)
	}
	r.bounds = append(r.bounds, bound{r.o.checkpoint, c})
	return nil
}

// ownCheckpoint is the one that the set was made with.
func (r *restorer) ownCheckpoint() (audit.Checkpoint, error) {
	c, found, err := audit.ReadLatest(overlay.New(), filepath.Join(r.set.Dir, "checkpoints"), r.public)
	if err == nil && !found {
		err = fmt.Errorf("backup %s has no checkpoint: %w", r.set.Name(), fileset.ErrDamaged)
	}
	return c, err
}

// beyond is the bound that covers most, if that is more than c does.
func (r *restorer) beyond(c audit.Checkpoint) *bound {
	var most *bound
	for i := range r.bounds {
		if b := &r.bounds[i]; b.Size > c.Size && (most == nil || b.Size > most.Size) {
			most = b
		}
	}
	return most
}

// mayLose is the error for a later set whose checkpoint can't be read.
func mayLose(later, chosen *fileset.Set, why error) error {
	message := fmt.Sprintf("backup %s is newer than %s, but its checkpoint cannot be read", later.Name(), chosen.Name())
	if why != nil {
		message += ": " + why.Error()
	}
	return &problem.Problem{
		Exit: problem.ExitIntegrity, Code: "WOULD_LOSE", Message: message,
		Why: "the newer backup may contain acknowledged events that would be lost",
		Try: "use another copy of that backup; or pass your newest checkpoint with --checkpoint FILE and add --accept-loss to discard the missing events",
	}
}

func (r *restorer) wouldLose(b bound, has int64) error {
	message := fmt.Sprintf("the checkpoint in %s covers %s, but backup %s has %d: %d would be lost", b.where, problem.Counted(b.Size, "event"), r.set.Name(), has, b.Size-has)
	if b.Size <= has {
		message = fmt.Sprintf("the checkpoint in %s covers %d events that differ from the first %d of backup %s", b.where, b.Size, b.Size, r.set.Name())
	}
	return &problem.Problem{
		Exit: problem.ExitIntegrity, Code: "WOULD_LOSE", Message: message,
		Why: "those events were acknowledged: the restored ledger may not know about payouts that were paid",
		Try: "use a newer backup, or add --accept-loss to sign a record of the loss",
	}
}

// restored is what a restore came to.
type restored struct {
	events     int64
	fork       *audit.Fork
	recovering bool // the ledger is in recovery mode
	revoked    bool // all earlier tokens are invalid
}

// check compares the copied log with every checkpoint, and signs a loss that was
// accepted.
func (r *restorer) check(ctx context.Context, h datadir.Home) (made restored, err error) {
	store, err := segment.Open(ctx, segment.Options{Dir: h.Log(), MustExist: true})
	if err != nil {
		return made, err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	c, err := audit.Open(ctx, audit.Options{Store: store, FS: vfs.OS, Dir: h.Checkpoints(), Tree: h.Merkle(), Key: r.key})
	if err != nil {
		return made, err
	}
	defer func() { err = errors.Join(err, c.Leave()) }()
	if err := c.Tree().Extend(ctx, -1); err != nil {
		return made, err
	}
	made.events = c.Tree().Size()
	last, err := eventstore.Last(ctx, store)
	if err != nil {
		return made, err
	}
	for _, b := range r.bounds {
		err := c.Tree().Matches(ctx, b.Checkpoint)
		if err == nil {
			if err := c.Carry(ctx, b.Checkpoint); err != nil {
				return made, err
			}
			continue
		}
		if !errors.Is(err, audit.ErrMismatch) {
			return made, err
		}
		if !r.o.acceptLoss {
			return made, r.wouldLose(b, made.events)
		}
		if !r.key.CanSign() {
			return made, problem.Usage("--accept-loss needs the ledger's signing key: pass --secrets FILE")
		}
		signed, err := c.SignFork(ctx, b.Checkpoint, r.a.Now())
		if err != nil {
			return made, err
		}
		made.fork = &signed.Forks[len(signed.Forks)-1]
	}
	if err := rollback.StartEpoch(ctx, h, store, r.a.Now()); err != nil {
		return made, err
	}
	start := domain.StartRecovery{Since: last.RecordedAt, Complete: r.isComplete(h)}
	made.recovering, err = rollback.StartRecovery(ctx, store, start, r.a.Now(), h, r.home)
	if err != nil {
		return made, err
	}
	if err := h.BuildSnapshots(ctx, store); err != nil && ctx.Err() == nil {
		r.a.Note("! %s", r.say("restore.no_snapshots", "why", err))
	}
	return made, errors.Join(ctx.Err(), c.Tree().Sync())
}
