package backup

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/jsonfile"
	"github.com/amends-ledger/amends/ledger"
)

const (

	// noteEvery is how often that file is rewritten.
	noteEvery = time.Minute
	// clusterInterval is the longest interval in a cluster, and clusterPoll how often the other nodes
	// read the progress.
	clusterInterval, clusterPoll = time.Second, 200 * time.Millisecond
	// settledAfter is the age from which a file's size and time identify its content: file times are coarse.
	settledAfter = time.Minute
)

// OpenBucket opens a backup address. It makes no request.
func OpenBucket(address string) (bucket.Bucket, error) {
	b, err := bucket.Open(address, os.Getenv)
	if err != nil {
		return nil, problem.Usage("backup address: %v", err)
	}
	return b, nil
}

// OpenArchive opens the continuous backup of the ledger with these secrets.
func OpenArchive(b bucket.Bucket, s datadir.Secrets) (*continuous.Archive, error) {
	key, err := s.SigningKey()
	if err != nil {
		return nil, err
	}
	return continuous.Open(b, key.Public.Origin(), slices.Concat(s.Fingerprint, s.Vault, s.SMS))
}

// Continuous says where and how a ledger is backed up continuously.
type Continuous struct {
	To             bucket.Bucket
	Address        string // of To, unless it was connected in the console
	Inherited      bool   // Address is State.Inherited
	Interval, Keep time.Duration
	Clock          clock.Clock
	Strict         bool // payments wait for their upload however long it takes
}

// TestBucket checks that a bucket can hold the continuous backup of this ledger.
func TestBucket(ctx context.Context, h datadir.Home, b bucket.Bucket) error {
	archive, err := openArchive(h, b)
	if err != nil {
		return err
	}
	return archive.Test(ctx)
}

func openArchive(h datadir.Home, b bucket.Bucket) (*continuous.Archive, error) {
	secrets, err := h.ReadSecrets()
	if err != nil {
		return nil, err
	}
	return OpenArchive(b, secrets)
}

// Uploader runs the continuous backup of an open ledger.
type Uploader struct {
	Source
	Gate       *Gate
	Ledger     *ledger.Ledger
	HistoryErr func() error   // why the log must not be uploaded
	Series     follow.Keeper  // the name of the series that the ledger writes
	Members    *members.Group // nil without a cluster
	Progress   follow.Keeper  // where the node that uploads reports to the others
	Preferred  follow.Keeper  // the node that the uploads were handed over to
	// ClockDoubts is offsite.Options.ClockDoubts.
	ClockDoubts func() continuous.Doubts
	// ConsoleBuckets are the console's bucket and the one that it has just replaced, where they exist.
	ConsoleBuckets []bucket.Bucket
}

// owner is offsite.Options.Owner. The nodes of a cluster continue each other's series, but not across
// a restore: a restored database still has the name of the original's.
func (u Uploader) owner() (string, error) {
	epoch := u.Gate.State().Epoch
	if u.Members != nil {
		return epoch, nil
	}
	dir, err := filepath.Abs(string(u.Home))
	return epoch + dir, err
}

// NewShipper returns the continuous backup of the ledger, not yet running.
func (u Uploader) NewShipper(ctx context.Context, o Continuous) (*continuous.Shipper, error) {
	archive, err := openArchive(u.Home, o.To)
	if err != nil {
		return nil, err
	}
	recovery, err := u.Ledger.Recovery(ctx)
	if err != nil {
		return nil, err
	}
	replaced, err := epochs.ReadSwitch(ctx, u.Store)
	if err != nil {
		return nil, err
	}
	owner, err := u.owner()
	if err != nil {
		return nil, err
	}
	state := u.Gate.State()
	options := continuous.Options{
		Store: u.Store, Databases: func() ([]continuous.Database, error) { return databasesOf(u.Home) },
		Copy:  func(ctx context.Context, d continuous.Database) fileset.Item { return copyDatabase(ctx, u.Home, d) },
		Pin:   func(ctx context.Context) (continuous.Pinned, error) { return u.pin(ctx) },
		Owner: owner, Series: u.Series, Report: u.backupReporter(o.To), ClockDoubts: u.ClockDoubts, Expected: u.expectation(o.To),
		Resumed: recovery.StartedAt, TakeOver: u.Gate.takeOver, UploadsFirst: continuous.UnlessOverdue,
		Interval: o.Interval, Keep: o.Keep, Clock: o.Clock, Log: slog.Default(), ReplacesSandbox: replaced != nil,
	}
	if o.Strict {
		options.UploadsFirst = continuous.Complete
	}
	if state.knows(o.To) && state.MadeAt.After(recovery.StartedAt) { // it has taken over, so any other writer is its successor
		options.Resumed = time.Time{}
	}
	if state.Restored != nil && !recovery.StartedAt.IsZero() { // exact, and by the original's clock
		options.Resumed, options.Reserved = state.Restored.LastActive, state.Restored.Reserved
		if state.knows(o.To) {
			options.RestoredWriter = state.Restored.Writer
		}
	}
	if u.Members == nil {
		options.IsCopy = func(other string) bool {
			dir, sameEpoch := strings.CutPrefix(other, state.Epoch)
			return sameEpoch && filepath.IsAbs(dir) && other != owner
		}
	}
	return continuous.NewShipper(archive, options), nil
}

// Prepare lets payments on every node wait for the continuous backup. The function that it returns
// uploads on one node, and follows that node on the others.
func (u Uploader) Prepare(ctx context.Context, o Continuous) (*continuous.Shipper, func(context.Context) error, error) {
	if u.Members != nil { // other nodes cannot ask for an upload
		o.Interval = min(o.Interval, clusterInterval)
	}
	shipper, err := u.NewShipper(ctx, o)
	if err != nil {
		return nil, nil, err
	}
	g, left, holder := u.Gate, u.departure(o.To), ""
	if g.State().knows(o.To) || u.sharedState().knows(o.To) {
		holder = bucket.Address(o.To, false)
	}
	g.update(func() {
		g.state.Former = g.state.formerHolders(o.To)
		if g.state.Folder != o.To.String() || holder == "" {
			g.state.lastBackup, g.state.Unconfirmed = lastBackup{Folder: o.To.String()}, false
		}
		g.state.Holder, g.state.Left = holder, left
		g.state.Address = o.Address
		if !o.Inherited {
			g.state.Inherited = ""
		}
		g.state.Strict, g.interval, g.hurry, g.ungated = o.Strict, o.Interval, shipper.Hurry, false
	})
	standBy := func(ctx context.Context) error { return u.followBackup(ctx) }
	run := u.Members.Only(uploadTask, shipper.Run, standBy)
	return shipper, func(ctx context.Context) error {
		if g.ReplacedErr() != nil {
			<-ctx.Done()
			return ctx.Err()
		}
		watching, stop := context.WithCancel(ctx)
		var watchers sync.WaitGroup
		defer watchers.Wait()
		defer stop()
		// Before the first upload, which removes the mark if both addresses name the same storage.
		if err := u.markLeft(ctx, o.To); err != nil {
			watchers.Go(func() { u.retryMarkLeft(watching, o.To, err) })
		}
		g.update(func() { g.current = time.Now() })
		if u.Members != nil {
			watchers.Go(func() { u.handOver(watching, o.Clock, shipper.Status, shipper.Probe) })
		}
		return run(ctx)
	}, nil
}

// pin signs the log at its end, and lists the files in the order that BackUp explains. The secrets
// are included, since only their owner can decrypt the backup.
func (u Uploader) pin(ctx context.Context) (p continuous.Pinned, err error) {
	if err := u.HistoryErr(); err != nil { // a log that went back in time must not replace its backup
		return p, err
	}
	w := &collector{store: u.Store, key: u.Checkpoints.Key(), h: u.Home, ctx: ctx, secrets: true, continuous: true}
	settled := time.Now().Add(-settledAfter)
	if err := w.collect(true); err != nil {
		return p, err
	}
	if w.position, err = u.Store.Tail(ctx); err != nil {
		return p, err
	}
	if w.checkpoint, err = u.Checkpoints.SignCopy(ctx, w.position); err != nil {
		return p, err
	}
	if err := w.collect(false); err != nil {
		return p, err
	}
	for i, it := range w.items {
		w.items[i] = fileset.Item{Name: filepath.ToSlash(it.Name), Open: it.Open}
		if it.Name == checkpointFile { // signed just now, whatever the age of the file
			continue
		}
		if info, err := os.Stat(u.Home.Path(it.Name)); err == nil && info.ModTime().Before(settled) {
			w.items[i].Tag = fmt.Sprint(info.Size(), " ", info.ModTime().UnixNano())
		}
	}
	return continuous.Pinned{Position: w.position, Events: w.checkpoint.Size, Checkpoint: w.checkpoint.Signed, Files: w.items}, nil
}

// backupReporter returns what passes the result of each upload on to payments, other nodes and doctor.
func (u Uploader) backupReporter(to bucket.Bucket) func(continuous.Status) {
	g, note := u.Gate, backupNoter(u.Home)
	return func(s continuous.Status) {
		g.update(func() {
			if g.state.Error = ""; s.Err != nil {
				g.state.Error = s.Err.Error()
			}
			g.state.Unconfirmed = errors.Is(s.Err, continuous.ErrUnconfirmed)
			if replaced, ok := errors.AsType[*continuous.ReplacedError](s.Err); ok {
				g.state.ReplacedBy, g.state.Behind = replaced.Series, replaced.Behind
			}
			if s.Versioned && !g.state.Versioned {
				g.state.Versioned = true
				slog.Warn("backup: the bucket keeps old versions; add a lifecycle rule that deletes them", "to", g.state.Folder)
			}
			if s.Err == nil {
				g.state.MadeAt, g.state.Position, g.state.Events, g.state.Restored = s.At.UTC(), uint64(s.Position), s.Events, nil
				g.state.Holder = bucket.Address(to, false)
				g.progress(s.Position)
			}
		})
		state := u.Gate.State()
		if u.Members != nil {
			text, err := json.Marshal(state)
			if err = errors.Join(err, u.Progress.Save(text)); err != nil {
				slog.Warn("backup: cannot tell the other nodes of an upload", "error", err)
			}
		}
		note(state)
	}
}

// followBackup reads the progress of the node that uploads.
func (u Uploader) followBackup(ctx context.Context) error {
	g, note := u.Gate, backupNoter(u.Home)
	var last []byte
	for range clock.Ticks(ctx, clusterPoll) {
		var s State
		text, err := u.Progress.Load()
		if err != nil || bytes.Equal(text, last) || json.Unmarshal(text, &s) != nil || s.Epoch != u.Gate.State().Epoch {
			continue
		}
		// The first reading may be left from an earlier run, with the positions of another store.
		first := last == nil
		if last = text; first {
			continue
		}
		g.update(func() {
			g.state.lastBackup, g.state.Versioned, g.state.ReplacedBy = s.lastBackup, s.Versioned, cmp.Or(g.state.ReplacedBy, s.ReplacedBy)
			g.state.Holder, g.state.Unconfirmed, g.state.Behind = s.Holder, s.Unconfirmed, s.Behind
			if s.Error == "" {
				g.state.Restored = nil
				g.progress(eventstore.Position(s.Position))
			}
		})
		note(u.Gate.State())
	}
	return ctx.Err()
}

// backupNoter returns what keeps ContinuousBackupFile current.
func backupNoter(h datadir.Home) func(State) {
	var written time.Time
	var last State
	return func(s State) {
		if (last.Error == "") == (s.Error == "") && last.ReplacedBy == s.ReplacedBy && last.Unconfirmed == s.Unconfirmed && time.Since(written) < noteEvery {
			return
		}
		if written, last = time.Now(), s; jsonfile.Write(h.Path(datadir.ContinuousBackupFile), s) != nil {
			slog.Warn("backup: cannot record the status for amends doctor", "file", h.Path(datadir.ContinuousBackupFile))
		}
	}
}

// TurnOff lets a service without a continuous backup pay. One that was replaced stays stopped.
func (u Uploader) TurnOff(ctx context.Context) error {
	g := u.Gate
	if last := u.Gate.State(); last.Address != "" && last.ReplacedBy == "" {
		slog.Warn("backup: turned off, because backup.to is not set", "was", last.Folder)
		if other, err := u.successorAt(ctx, last.Address); err != nil {
			if last.TakingOver {
				return fmt.Errorf("check that this copy has all events of the backup in %s: %w", last.Folder, err)
			}
			slog.Warn("backup: cannot check whether another server has taken over", "error", err)
		} else if other != nil {
			g.update(func() { g.state.ReplacedBy, g.state.Behind = other.Series, other.Behind })
			backupNoter(u.Home)(u.Gate.State())
		}
	}
	if g.ReplacedErr() != nil {
		return nil
	}
	kept := State{Epoch: g.State().Epoch, Former: g.State().formerHolders(nil)}
	if left := u.departure(nil); left != nil {
		if err := u.leave(ctx, left, nil); err != nil {
			slog.Warn(leaveWarning, "error", err)
			kept.Left = left // the next start tries again
		}
	}
	g.update(func() {
		g.state.Former = kept.Former
		g.state.Holder, g.state.Unconfirmed = "", false
		g.state.lastBackup, g.state.Strict, g.state.Versioned, g.ungated = lastBackup{}, false, false, true
	})
	if recovery, err := u.Ledger.Recovery(ctx); err != nil || recovery.Active { // amends recover still needs the file
		return errors.Join(err, stopTrackingChanges(ctx, u.Home))
	}
	if len(kept.Former) == 0 {
		return NoContinuousBackup(ctx, u.Home)
	}
	if err := jsonfile.Write(u.Home.Path(datadir.ContinuousBackupFile), kept); err != nil {
		return err
	}
	return stopTrackingChanges(ctx, u.Home)
}

// NoContinuousBackup removes the traces of a continuous backup that was turned off.
func NoContinuousBackup(ctx context.Context, h datadir.Home) error {
	if err := os.RemoveAll(h.Path(datadir.ContinuousBackupFile)); err != nil {
		return err
	}
	return stopTrackingChanges(ctx, h)
}
