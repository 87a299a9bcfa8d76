package backup

import (
	"context"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

const (
	// leaveTimeout is the most that an unreachable former destination delays the first upload.
	leaveTimeout = uploadWait / 4
	leaveRetry   = 10 * time.Minute
)

// departure is a destination that the ledger has left. An old recovery key still names it, so it
// must say that its backup is outdated.
type departure struct {
	Address string             `json:"address,omitempty"`
	From    *continuous.Origin `json:"from,omitempty"` // if the ledger was restored from there
	bucket  bucket.Bucket      // of the console, whose credentials are no longer stored
}

func (d *departure) open() (bucket.Bucket, error) {
	if d.bucket != nil {
		return d.bucket, nil
	}
	return OpenBucket(d.Address)
}

// departure returns the destination that the ledger leaves for next, which may be nil.
func (u Uploader) departure(next bucket.Bucket) *departure {
	state := u.Gate.State()
	candidates := []*departure{{Address: state.Address, From: state.Restored}}
	for _, b := range u.ConsoleBuckets {
		if state.knows(b) {
			candidates = append(candidates, &departure{bucket: b, From: state.Restored})
		}
	}
	if state.Restored != nil {
		candidates = append(candidates, &departure{Address: state.Inherited, From: state.Restored})
	}
	for _, d := range append(candidates, state.Left) {
		if d == nil || d.Address == "" && d.bucket == nil {
			continue
		}
		b, err := d.open()
		if err != nil || d != state.Left && !state.knows(b) {
			continue
		}
		if next == nil || bucket.Address(b, false) != bucket.Address(next, false) {
			return d
		}
	}
	return nil
}

// leave marks a former destination once. next is nil if the backup is turned off.
func (u Uploader) leave(ctx context.Context, d *departure, next bucket.Bucket) error {
	recovery, err := u.Ledger.Recovery(ctx)
	if err != nil {
		return err
	}
	neverResumed := d.From != nil && recovery.StartedAt.IsZero()
	if recovery.Active || neverResumed { // a drill succeeds nobody
		return nil
	}
	b, err := d.open()
	if err != nil {
		return err
	}
	archive, err := openArchive(u.Home, b)
	if err != nil {
		return err
	}
	owner, err := u.owner()
	if err != nil {
		return err
	}
	to := ""
	if next != nil {
		to = bucket.Address(next, false)
	}
	ctx, cancel := context.WithTimeout(ctx, leaveTimeout)
	defer cancel()
	return archive.Leave(ctx, to, owner, d.From)
}

// markLeft marks the former destination, if there is one.
func (u Uploader) markLeft(ctx context.Context, next bucket.Bucket) error {
	d := u.Gate.State().Left
	if d == nil {
		return nil
	}
	err := u.leave(ctx, d, next)
	if err == nil {
		u.Gate.update(func() { u.Gate.state.Left = nil })
	}
	return err
}

// retryMarkLeft continues after markLeft has failed: a backup often moves because of an outage.
func (u Uploader) retryMarkLeft(ctx context.Context, next bucket.Bucket, failure error) {
	slog.Warn(leaveWarning, "error", failure)
	for range clock.Ticks(ctx, leaveRetry) {
		if u.markLeft(ctx, next) == nil {
			return
		}
	}
}

const leaveWarning = "backup: cannot mark the former destination as outdated; delete it, and download the recovery key again"

// successorAt returns why the backup at an address belongs to another copy, or nil.
func (u Uploader) successorAt(ctx context.Context, address string) (*continuous.ReplacedError, error) {
	b, err := OpenBucket(address)
	if err != nil {
		return nil, err
	}
	archive, err := openArchive(u.Home, b)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, uploadWait)
	defer cancel()
	series, err := archive.Writer(ctx)
	if err != nil || series == "" {
		return nil, err
	}
	own, _ := u.Series.Load() // without it, any writer is another
	mayWrite := series == string(own) || series == u.Gate.takeOver
	behind, err := archive.IsAheadOf(ctx, u.Store, series)
	if mayWrite && !behind {
		return nil, err
	}
	return &continuous.ReplacedError{Series: series, Behind: behind}, nil
}
