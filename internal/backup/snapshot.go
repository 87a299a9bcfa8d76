package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/spool"
)

// FreezeWithin freezes the ledger into a folder within its own, and tells the folder's name.
func (s Source) FreezeWithin(ctx context.Context, views bool) (string, error) {
	dir, err := s.Home.NewCopies()
	if err != nil {
		return "", err
	}
	if err := s.Freeze(ctx, datadir.Home(dir), views); err != nil {
		return "", errors.Join(err, os.RemoveAll(dir))
	}
	return filepath.Base(dir), nil
}

// Freeze makes a ledger of its own in a folder that is there. The views come first, and
// what belongs to the log behind it: see BackUp.
func (s Source) Freeze(ctx context.Context, to datadir.Home, views bool) (err error) {
	work := &collector{store: s.Store, key: s.Checkpoints.Key(), h: s.Home, dest: string(to), ctx: ctx, secrets: true}
	if views {
		if err := take(to, fileset.Item{Name: "views.db", Open: work.database(s.Home.Views(), nil)}); err != nil {
			return err
		}
	}
	if err := work.collect(true); err != nil {
		return err
	}
	if work.position, err = s.freezeLog(ctx, to); err != nil {
		return err
	}
	if work.checkpoint, err = s.Checkpoints.SignTo(ctx, work.position); err != nil {
		return err
	}
	if err := work.collect(false); err != nil {
		return err
	}
	for _, it := range work.items {
		if err := take(to, it); err != nil {
			return err
		}
	}
	return nil
}

// freezeLog copies the log as it is now, and returns where it ended.
func (s Source) freezeLog(ctx context.Context, to datadir.Home) (eventstore.Position, error) {
	if err := os.MkdirAll(to.Log(), 0o700); err != nil {
		return 0, err
	}
	log, own := s.Store.(*segment.Log)
	if !own {
		return fetchLog(ctx, s.Store, to)
	}
	snap, err := log.Snapshot(ctx)
	if err != nil {
		return 0, err
	}
	defer snap.Close()
	for _, f := range snap.Files {
		if f.Tag != "" && os.Link(filepath.Join(s.Home.Log(), f.Name), filepath.Join(to.Log(), f.Name)) == nil {
			continue
		}
		if err := take(to, fileset.Item{Name: "log/" + f.Name, Open: func() (io.ReadCloser, error) { return snap.Open(f) }}); err != nil {
			return 0, err
		}
	}
	return snap.Position, nil
}

// fetchLog makes files of a log that servers keep.
func fetchLog(ctx context.Context, from eventstore.Store, to datadir.Home) (position eventstore.Position, err error) {
	files, err := segment.Open(ctx, segment.Options{Dir: to.Log()})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, files.Close()) }()
	// fsck checks this copy, so it must have what the servers have now.
	if _, err = logcopy.Copy(spool.Bypass(ctx), from, files, func(int64) {}); err != nil {
		return 0, err
	}
	return logcopy.LastCopied(ctx, from, files)
}

// take copies one part into a folder.
func take(to datadir.Home, it fileset.Item) error {
	from, err := it.Open()
	if errors.Is(err, fs.ErrNotExist) {
		return nil // it was lost, which fsck tells
	}
	if err != nil {
		return fmt.Errorf("take a snapshot of %s: %w", it.Name, err)
	}
	name := filepath.Join(string(to), filepath.FromSlash(it.Name))
	err = os.MkdirAll(filepath.Dir(name), 0o700)
	if err == nil {
		var out *os.File
		if out, err = os.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600); err == nil {
			_, err = io.Copy(out, from)
			err = errors.Join(err, out.Close())
		}
	}
	if err = errors.Join(err, from.Close()); err != nil {
		return fmt.Errorf("take a snapshot of %s: %w", it.Name, err)
	}
	return nil
}
