package node

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/backup"
	"github.com/amends-ledger/amends/internal/app/offsite"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/epochs"
)

const (
	// seriesCursor stores the name of the backup series that the ledger writes.
	seriesCursor = "backup"
	// continuousBackupFile is lastBackupFile for the continuous backup.
	continuousBackupFile = "continuous-backup.json"
	// noteEvery is how often that file is rewritten.
	noteEvery = time.Minute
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
func OpenArchive(b bucket.Bucket, s Secrets) (*offsite.Archive, error) {
	key, err := s.signingKey()
	if err != nil {
		return nil, err
	}
	return offsite.Open(b, key.Public.Origin(), slices.Concat(s.Fingerprint, s.Vault, s.SMS))
}

func (s Secrets) signingKey() (*audit.Key, error) {
	key, err := audit.ParseKey(s.Checkpoint)
	if err != nil {
		return nil, fmt.Errorf("read secrets: %w: %w", ErrSecretsDamaged, err)
	}
	return key, nil
}

// ContinuousBackup says where and how a ledger is backed up continuously.
type ContinuousBackup struct {
	To             bucket.Bucket
	Interval, Keep time.Duration
	Now            func() time.Time
}

// NewShipper returns the continuous backup of the ledger, not yet running.
func (m *Node) NewShipper(ctx context.Context, h Home, o ContinuousBackup) (*offsite.Shipper, error) {
	secrets, err := h.ReadSecrets()
	if err != nil {
		return nil, err
	}
	archive, err := OpenArchive(o.To, secrets)
	if err != nil {
		return nil, err
	}
	history, err := epochs.Read(ctx, m.Store)
	if err != nil {
		return nil, err
	}
	// The nodes of a cluster continue each other's series, but not across a restore: a restored
	// database still has the name of the original's.
	owner := history.Current().ID
	if m.Members == nil {
		dir, err := filepath.Abs(string(h))
		if err != nil {
			return nil, err
		}
		owner += dir
	}
	return offsite.NewShipper(archive, offsite.Options{
		Store: m.Store, Databases: h.databases, Copy: h.copyDatabase,
		Pin:   func(ctx context.Context) (offsite.Pinned, error) { return m.pin(ctx, h) },
		Owner: owner, Series: m.Cursor(h, seriesCursor), Report: h.continuousBackupNoter(o),
		Interval: o.Interval, Keep: o.Keep, Now: o.Now, Log: slog.Default(),
	}), nil
}

// pin signs the log at its end, and lists the files in the order that BackUp explains. The secrets
// are included, since only their owner can decrypt the backup.
func (m *Node) pin(ctx context.Context, h Home) (p offsite.Pinned, err error) {
	if err := m.HistoryErr(); err != nil { // a log that went back in time must not replace its backup
		return p, err
	}
	w := &backupWork{store: m.Store, key: m.Checkpoints.Key(), h: h, ctx: ctx, secrets: true, continuous: true}
	settled := time.Now().Add(-settledAfter)
	if err := w.collect(true); err != nil {
		return p, err
	}
	if w.position, err = m.Store.Tail(ctx); err != nil {
		return p, err
	}
	if w.checkpoint, err = m.Checkpoints.SignTo(ctx, w.position); err != nil {
		return p, err
	}
	if err := w.collect(false); err != nil {
		return p, err
	}
	for i, it := range w.items {
		w.items[i] = backup.Item{Name: filepath.ToSlash(it.Name), Open: it.Open}
		if info, err := os.Stat(h.Path(it.Name)); err == nil && info.ModTime().Before(settled) {
			w.items[i].Tag = fmt.Sprint(info.Size(), " ", info.ModTime().UnixNano())
		}
	}
	return offsite.Pinned{Position: w.position, Events: w.checkpoint.Size, Checkpoint: w.checkpoint.Signed, Files: w.items}, nil
}

// continuousBackupNoter returns what keeps continuousBackupFile current.
func (h Home) continuousBackupNoter(o ContinuousBackup) func(offsite.Status) {
	note, _ := readState[lastBackup](h.Path(continuousBackupFile), continuousBackupFile) // a damaged one is replaced
	if note.Folder != o.To.String() {
		note = lastBackup{Folder: o.To.String()}
	}
	var written time.Time
	return func(s offsite.Status) {
		failed := note.Error != ""
		if note.Error = ""; s.Err != nil {
			note.Error = s.Err.Error()
		}
		if s.Complete {
			note.MadeAt, note.Position, note.Events = s.At.UTC(), uint64(s.Position), s.Events
		}
		if failed == (s.Err != nil) && o.Now().Sub(written) < noteEvery {
			return
		}
		if written = o.Now(); writeState(h.Path(continuousBackupFile), note) != nil {
			slog.Warn("backup: cannot record the status for amends doctor", "file", h.Path(continuousBackupFile))
		}
	}
}

// NoContinuousBackup removes the traces of a continuous backup that was turned off.
func (h Home) NoContinuousBackup(ctx context.Context) error {
	if err := os.RemoveAll(h.Path(continuousBackupFile)); err != nil {
		return err
	}
	return h.stopTrackingChanges(ctx)
}
