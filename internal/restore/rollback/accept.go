// Package rollback examines a closed ledger that went back in time, and starts its next epoch.
package rollback

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"math"
	"path/filepath"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/projections"
)

// quietFor is how long no node may have used the shared database before it changes its epoch.
const quietFor = 3 * lossguard.Interval

var errDatabaseInUse = problem.Sentinel("a running node is using the shared database", problem.ExitConflict, "DATABASE_IN_USE",
	"the database of a running ledger must keep its epoch; nothing was changed",
	"stop all nodes and rerun the command; for a restore drill, use a copy of the database"+lossguard.SeeManual)

// Accepted is what rollback.Accept changed.
type Accepted struct {
	Epoch     epochs.Epoch      // the current one
	Cause     domain.EpochCause // why it was started; "" if it was there before
	Database  bool              // the shared database or the views changed their epoch
	Directory bool              // the data directory did
}

// Options say where the ledger's log and database are.
type Options struct {
	Store datadir.Engine
	Views string
	Now   time.Time
	Pause func(context.Context) error // nil: long enough for a running node to beat
}

// acceptance is one rollback.Accept under way.
type acceptance struct {
	h     datadir.Home
	store eventstore.Store
	db    *pgsql.Shared // nil: there is none
	now   time.Time
	pause func(context.Context) error // long enough for a running node to beat

	log, own, shared lossguard.Mark
	ownErr, dbErr    error           // the mismatch of each with the log
	key              *audit.Key      // nil: nothing is signed
	lost             *audit.Mismatch // the checkpoint that the log does not continue
}

// Accept makes the log, as it is now, the ledger's history. If the log or the shared
// database has lost something, it starts an epoch; then it moves the database and the data
// directory to the log's epoch. The data directory goes last, so an interrupted run can be repeated.
func Accept(ctx context.Context, h datadir.Home, o Options) (Accepted, error) {
	store, err := h.OpenUnchecked(ctx, o.Store)
	if err != nil {
		return Accepted{}, err
	}
	done, err := AcceptLog(ctx, h, store, o)
	return done, errors.Join(err, store.Close())
}

// AcceptLog is rollback.Accept for a log that is open.
func AcceptLog(ctx context.Context, h datadir.Home, store eventstore.Store, o Options) (done Accepted, err error) {
	a := &acceptance{h: h, store: store, now: o.Now, pause: o.Pause}
	if a.pause == nil {
		a.pause = func(ctx context.Context) error { return clock.Sleep(ctx, quietFor) }
	}
	address, err := h.SharedAt(o.Store, o.Views, false, false)
	if err != nil {
		return done, err
	}
	if address != "" {
		if a.db, err = pgsql.OpenShared(ctx, address); err != nil {
			return done, err
		}
		defer func() { err = errors.Join(err, a.db.Close()) }()
	} else if shares, err := h.Shares(); err != nil || shares {
		return done, cmp.Or(err, datadir.ErrSharedWhere)
	}
	if err := a.examine(ctx); err != nil {
		return done, err
	}
	return a.apply(ctx, cmp.Or(address, o.Views))
}

// examine finds the mismatches, and changes nothing.
func (a *acceptance) examine(ctx context.Context) (err error) {
	if a.log, err = lossguard.Identify(ctx, a.store); err != nil {
		return err
	}
	if a.own, err = lossguard.LoadMark(a.h.History()); err != nil {
		return err
	}
	a.ownErr = a.own.Compare(ctx, a.store, a.log, lossguard.ErrDirectoryEpoch)
	if a.db != nil {
		var found bool
		if a.shared, found, err = lossguard.DatabaseMark(ctx, a.db, a.log); err != nil {
			return err
		}
		if gone, err := datadir.Emptied(a.h.Vault()); err != nil || gone && !found {
			return cmp.Or(err, datadir.ErrNotShared)
		}
		a.dbErr = lossguard.CheckDatabase(ctx, a.store, a.log, a.own, a.shared)
	}
	for _, err := range []error{a.ownErr, a.dbErr} {
		if err != nil && (!lossguard.IsMismatch(err) || errors.Is(err, lossguard.ErrOtherLedger)) {
			return err
		}
	}
	if a.log.Ledger == "" && (a.ownErr != nil || a.dbErr != nil) {
		return &problem.Problem{
			Exit: problem.ExitIntegrity, Code: "LOG_LOST", Message: "the log is empty", Why: "there is no history to accept",
			Try: "check --store, or restore a backup: docs/operating/recover.md",
		}
	}
	s, err := a.h.ReadSecrets()
	if err != nil || s.Checkpoint == "" {
		return err
	}
	if a.key, err = audit.ParseKey(s.Checkpoint); err != nil {
		return err
	}
	err = a.h.IsSigned(ctx, a.store)
	if (a.own.Ledger != "" || a.shared.Beat > 0) && errors.As(err, &a.lost) { // without a mark, the log may be another ledger's
		return nil
	}
	return err
}

// cause is why an epoch has to start, "" if the log's own is the newest.
func (a *acceptance) cause() domain.EpochCause {
	switch {
	case errors.Is(a.ownErr, lossguard.ErrLogBehind), errors.Is(a.dbErr, lossguard.ErrLogBehind), a.lost != nil && a.own.Epoch == a.log.Epoch:
		return domain.EpochLogRolledBack
	case errors.Is(a.dbErr, lossguard.ErrDatabaseBehind):
		return domain.EpochDatabaseRestored
	}
	return ""
}

func (a *acceptance) apply(ctx context.Context, views string) (done Accepted, err error) {
	done.Cause = a.cause()
	done.Database = a.db != nil && (done.Cause != "" || a.dbErr != nil)
	done.Directory = done.Cause != "" || a.ownErr != nil || a.lost != nil
	if done.Database {
		if err := a.awaitQuiet(ctx); err != nil {
			return done, err
		}
	}
	if done.Cause != "" {
		if err := a.startEpoch(ctx, done.Cause); err != nil {
			return done, err
		}
	}
	all, err := epochs.Locate(ctx, a.store)
	if err != nil {
		return done, err
	}
	if done.Epoch = all.Current(); views != "" {
		taken, err := a.takeViews(ctx, views)
		if err != nil {
			return done, err
		}
		if a.db == nil {
			done.Database = taken
		}
	}
	if done.Database && a.db != nil {
		if err := a.takeDatabase(ctx, all); err != nil {
			return done, err
		}
	}
	if done.Directory {
		err = a.takeDirectory(ctx, all)
	}
	return done, err
}

// awaitQuiet is errDatabaseInUse if a node beats. Those of earlier releases do so only as members.
func (a *acceptance) awaitQuiet(ctx context.Context) error {
	var beats [2][2]int64
	for i := range beats {
		if i > 0 {
			if err := a.pause(ctx); err != nil {
				return err
			}
		}
		err := a.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
			for j, table := range []string{"history", "nodes"} {
				there, err := l.Has(ctx, table)
				if there {
					_, err = l.One(ctx, []any{&beats[i][j]}, `SELECT coalesce(sum(beat), 0)::bigint FROM ~`+table)
				}
				if err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	if beats[0] != beats[1] {
		return errDatabaseInUse
	}
	return nil
}

func (a *acceptance) startEpoch(ctx context.Context, cause domain.EpochCause) error {
	common, err := a.lastCommon(ctx)
	if err != nil {
		return err
	}
	// Recovery mode comes first: once the epoch is there, a repeated run finds no loss to act on.
	start := domain.StartRecovery{Since: common.RecordedAt, Complete: cause == domain.EpochDatabaseRestored}
	if _, err := StartRecovery(ctx, a.store, start, a.now, a.h); err != nil {
		return err
	}
	if err := AppendEpoch(ctx, a.store, rand.Text(), cause, &common, a.now); err != nil {
		return err
	}
	a.log, err = lossguard.Identify(ctx, a.store)
	return err
}

// lastCommon is the last event from before the loss. A node may have appended others before it
// noticed: those were recorded after an event that is missing. An interrupted run may have
// appended RecoveryStarted, at the position of a lost event.
func (a *acceptance) lastCommon(ctx context.Context) (common eventstore.Recorded, err error) {
	var lostAt int64
	for _, m := range []lossguard.EventMark{a.own.Event, a.shared.Event} {
		if _, err := m.Find(ctx, a.store); errors.Is(err, lossguard.ErrLogBehind) {
			lostAt = min(cmp.Or(lostAt, m.RecordedAt), m.RecordedAt)
		} else if err != nil {
			return common, err
		}
	}
	own := []string{domain.TypeName(domain.RecoveryStarted{}), domain.TypeName(domain.NewerReleaseRequired{})}
	if lostAt == 0 {
		if last, err := eventstore.Last(ctx, a.store); err != nil || !slices.Contains(own, last.Type) {
			return last, err
		}
		lostAt = math.MaxInt64
	}
	for e, err := range a.store.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err == nil && slices.Contains(own, e.Type) { // a raised level is younger than the command that follows it
			continue
		}
		if err != nil || e.RecordedAt.UnixNano() > lostAt {
			return common, err
		}
		common = e
	}
	return common, nil
}

func (a *acceptance) takeViews(ctx context.Context, address string) (bool, error) {
	db, err := a.h.OpenViews(ctx, address, projections.Options{})
	if err != nil {
		return false, err
	}
	taken, err := db.TakeOver(ctx, a.store)
	return taken, errors.Join(err, db.Close())
}

func (a *acceptance) takeDatabase(ctx context.Context, all epochs.List) error {
	if loss, found := all.FirstLoss(a.shared.Epoch); found {
		if err := webhooks.RewindLost(ctx, webhooks.Options{Store: a.store, Shared: a.db}, loss.Common); err != nil {
			return err
		}
	}
	if err := a.db.Make(ctx, lossguard.Table); err != nil {
		return err
	}
	// The checkpoint that new nodes start from may cover lost events.
	err := a.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		there, err := l.Has(ctx, "latest")
		if there {
			_, err = l.Exec(ctx, `UPDATE ~latest SET checkpoint = ''`)
		}
		return err
	})
	if err != nil {
		return err
	}
	beat, err := lossguard.WriteDatabaseMark(ctx, a.db, a.shared.Epoch, a.log)
	if err == nil && beat == 0 {
		err = errDatabaseInUse
	}
	return err
}

func (a *acceptance) takeDirectory(ctx context.Context, all epochs.List) error {
	gone, err := datadir.Emptied(a.h.Webhooks())
	if loss, found := all.FirstLoss(a.own.Epoch); found && !gone && err == nil {
		err = webhooks.RewindLost(ctx, webhooks.Options{Store: a.store, File: a.h.Webhooks()}, loss.Common)
	}
	if err != nil {
		return err
	}
	if err := a.h.ForgetPositions(); err != nil {
		return err
	}
	if a.lost != nil {
		// Signed in memory, because the stored checkpoint refuses this log.
		c, err := audit.Open(ctx, audit.Options{Store: a.store, FS: vfs.NewMem(), Dir: "/checkpoints", Tree: "/merkle", Key: a.key})
		if err != nil {
			return err
		}
		fork, err := c.SignFork(ctx, a.lost.Checkpoint, a.now)
		if err = errors.Join(err, c.Leave()); err != nil {
			return err
		}
		if err := safefile.Write(vfs.OS, filepath.Join(a.h.Checkpoints(), audit.LatestFile), fork.Signed); err != nil {
			return err
		}
	}
	return lossguard.SaveMark(a.h.History(), a.log)
}
