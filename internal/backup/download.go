package backup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// DownloadOptions choose a restore point.
type DownloadOptions struct {
	At         string // see offsite.Archive.Download
	Configured string // backup.to, which may hold a newer backup
	// AcceptOutdated, unless nil, is told of a destination that the ledger has left. Otherwise that is an error.
	AcceptOutdated func(why string)
}

// Download turns a restore point of a continuous backup into an ordinary set in the directory
// dest. newest is the checkpoint of the newest restore point.
func Download(ctx context.Context, from bucket.Bucket, s datadir.Secrets, dest string, o DownloadOptions) (set *fileset.Set, newest []byte, err error) {
	archive, err := OpenArchive(from, s)
	if err != nil {
		return nil, nil, err
	}
	outdated, err := Outdated(ctx, archive)
	if err != nil {
		return nil, nil, err
	}
	if outdated != nil && o.AcceptOutdated == nil {
		return nil, nil, outdated
	}
	dir, err := os.MkdirTemp(dest, ".download-")
	if err != nil {
		return nil, nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	h := datadir.Home(dir)
	log, err := segment.Open(ctx, segment.Options{Dir: h.Log()})
	if err != nil {
		return nil, nil, err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	d, err := archive.Download(ctx, o.At, dir, func(events []eventstore.Recorded) error { return logcopy.Import(ctx, log, events) })
	if err != nil {
		return nil, nil, err
	}
	if s, err = h.ReadSecrets(); err != nil { // s may be from the other side of going live
		return nil, nil, err
	}
	if outdated == nil {
		outdated = superseded(ctx, from, h, d, o.Configured)
	}
	if outdated != nil && o.AcceptOutdated == nil {
		return nil, nil, outdated
	}
	if outdated != nil {
		o.AcceptOutdated(outdated.Message)
		d.Origin.UploadedFirst = "" // so that recovery needs the rails' statements
	}
	key, err := s.SigningKey()
	if err != nil {
		return nil, nil, err
	}
	if err := finishDatabases(ctx, h, d.Databases, d.Later); err != nil {
		return nil, nil, err
	}
	if err := os.WriteFile(h.Path(checkpointFile), d.Checkpoint, 0o600); err != nil { // earlier releases could upload an outdated file
		return nil, nil, err
	}
	snap, err := log.Snapshot(ctx)
	if err != nil {
		return nil, nil, err
	}
	defer snap.Close()
	state, err := json.Marshal(State{Restored: &d.Origin, Inherited: bucket.Address(from, true), Holder: bucket.Address(from, false), Strict: d.Strict})
	if err != nil {
		return nil, nil, err
	}
	items := append(LogItems(ctx, snap), inMemory(datadir.ContinuousBackupFile, state)...)
	for _, name := range slices.Concat(d.Databases, d.Files) {
		items = append(items, fileset.Item{Name: name, Open: func() (io.ReadCloser, error) { return os.Open(h.Path(name)) }})
	}
	set, _, err = fileset.Write(ctx, dest, fileset.Manifest{
		Ledger: key.Public.Origin(), Key: key.Public.String(), MadeAt: d.MadeAt, Position: uint64(snap.Position), Events: d.Events, Secrets: true,
	}, items, key.Sign, nil)
	return set, d.Newest, err
}

// finishDatabases does to downloaded databases what a manual backup does to its copies.
func finishDatabases(ctx context.Context, h datadir.Home, names []string, later []eventstore.Recorded) (err error) {
	w := &collector{ctx: ctx, store: laterEvents(later)}
	for _, p := range h.Parts() {
		if p.SQLite == nil || !slices.Contains(names, filepath.ToSlash(p.Name)) {
			continue
		}
		if p.SQLite.Rebuild != "" {
			err = lite.Exec(ctx, h.Path(p.Name), p.SQLite.Rebuild)
		}
		if err == nil && adjustments[p.Name] != nil {
			err = adjustments[p.Name](w, h.Path(p.Name))
		}
		if err != nil {
			return fmt.Errorf("restore %s: %w", p.Name, err)
		}
	}
	return nil
}

// laterEvents are the events after a pinned position, from a source that has no others.
type laterEvents []eventstore.Recorded

func (l laterEvents) ReadAll(_ context.Context, _ eventstore.Position, f eventstore.Filter, _ int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for _, e := range l {
			if strings.HasPrefix(e.Stream, f.StreamPrefix) && (len(f.Types) == 0 || slices.Contains(f.Types, e.Type)) && !yield(e, nil) {
				return
			}
		}
	}
}
