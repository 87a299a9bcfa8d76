package datadir

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/orders/orderno"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Going live replaces a sandbox's log with one that has only the set-up. The new log is built in
// GoingLiveDir+".new", and renaming that directory is the commit. Before it the sandbox is
// untouched; after it, whoever opens the ledger first completes the switch.
const (
	GoingLiveDir = "going-live"
	archiveDir   = "archive"
)

// PathExists is false only if the path is known to be absent, so that other errors surface at its use.
func PathExists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// FinishGoingLive completes a switch that was committed. Every step can be repeated after a crash.
func (h Home) FinishGoingLive(ctx context.Context) error {
	dir := h.Path(GoingLiveDir)
	if _, err := os.Stat(dir); err != nil {
		return nil // an unreadable data directory is reported by what opens it
	}
	for _, name := range []string{dir, h.Log()} {
		if !PathExists(name) {
			continue
		}
		lock, err := vfs.OS.Lock(name, "")
		if _, held := errors.AsType[*vfs.HeldError](err); held {
			return fmt.Errorf("finish going live: %w", eventstore.ErrLocked)
		}
		if err != nil {
			return fmt.Errorf("finish going live: %w", err)
		}
		defer lock.Close()
	}
	for _, step := range h.LiveSteps(ctx) {
		if err := step(); err != nil {
			return fmt.Errorf("finish going live: %w", err)
		}
	}
	return nil
}

// LiveSteps take the sandbox's log away first and put the new one in place last, so that not even an
// earlier release can open the sandbox's money together with a real rail.
func (h Home) LiveSteps(ctx context.Context) []func() error {
	old := Home(h.Path(GoingLiveDir))
	next := Home(old.Path("next"))
	last := []func() error{
		func() error { return os.RemoveAll(string(next)) },
		func() error {
			return MoveDurably(string(old), filepath.Join(h.Path(archiveDir), "sandbox-"+time.Now().UTC().Format("20060102T150405Z")))
		},
	}
	if !PathExists(next.Log()) {
		return last
	}
	return append([]func() error{
		func() error { return MoveDurably(h.Log(), old.Log()) },
		func() error {
			if !PathExists(next.Checkpoints()) {
				return nil
			}
			return MoveDurably(h.Checkpoints(), old.Checkpoints())
		},
		func() error { return MoveDurably(next.Checkpoints(), h.Checkpoints()) },
		func() error { return MoveDurably(next.SecretsFile(), h.SecretsFile()) },
		h.removeSandboxParts,
		func() error { return h.removeSampleOrders(ctx) },
		func() error { return h.rewindWebhooksTo(ctx, next) },
		h.applyStaged,
		func() error { return MoveDurably(next.Log(), h.Log()) },
	}, last...)
}

// MoveDurably renames a file or a directory, unless it has gone already.
func MoveDurably(from, to string) error {
	if !PathExists(from) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return err
	}
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return errors.Join(vfs.SyncDir(filepath.Dir(to)), vfs.SyncDir(filepath.Dir(from)))
}

// removeSandboxParts deletes what describes the sandbox's log and payouts. None of it is archived,
// since erasure would not reach the personal data there.
func (h Home) removeSandboxParts() error {
	parts := h.Parts()
	spared := func(name string) bool {
		return slices.ContainsFunc(parts, func(p Part) bool {
			matches, _ := filepath.Match(p.Name, name) // the patterns are constants
			return p.Live != Deleted && (matches || p.top() == name)
		})
	}
	for _, p := range parts {
		if p.Live != Deleted {
			continue
		}
		names := []string{p.top()}
		if spared(p.top()) { // it shares a directory with a part that stays
			names, _ = fs.Glob(os.DirFS(string(h)), p.top()+"/*")
		}
		for _, name := range slices.DeleteFunc(names, spared) {
			for _, suffix := range SidecarSuffixes {
				if err := os.RemoveAll(h.Path(name + suffix)); err != nil {
					return err
				}
			}
			if err := vfs.SyncDir(filepath.Dir(h.Path(name))); err != nil {
				return err
			}
		}
	}
	return nil
}

func (h Home) removeSampleOrders(ctx context.Context) error {
	if none, err := Emptied(h.OrdersFile()); err != nil || none {
		return err
	}
	db, err := lite.OpenDB(h.OrdersFile(), lite.ReadWrite)
	if err != nil {
		return err
	}
	_, err = db.ExecContext(ctx, `DELETE FROM orders WHERE order_no GLOB ?`, orderno.SamplePrefix+"?")
	return errors.Join(err, db.Close())
}

// rewindWebhooksTo makes endpoints continue at the end of the new log, which is shorter.
func (h Home) rewindWebhooksTo(ctx context.Context, next Home) (err error) {
	if none, err := Emptied(h.Webhooks()); err != nil || none {
		return err
	}
	log, err := segment.Open(ctx, segment.Options{Dir: next.Log(), MustExist: true})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	ends := map[string]int64{}
	for e, err := range log.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil {
			return err
		}
		ends[e.Stream] = e.Revision + 1
	}
	return webhooks.Rewind(ctx, h.Webhooks(), ends)
}

// applyStaged moves the staged connections into place. The rails come last, so that a crash leaves none
// without its SMS provider or its backup.
func (h Home) applyStaged() error {
	staged := string(h.Staged())
	if !PathExists(staged) {
		return nil
	}
	var others, rails []string
	err := filepath.WalkDir(staged, func(path string, _ fs.DirEntry, err error) error {
		switch {
		case err != nil || filepath.Ext(path) != ".yaml":
		case filepath.Dir(path) == h.Staged().Connections():
			rails = append(rails, path)
		default:
			others = append(others, path)
		}
		return err
	})
	if err != nil {
		return err
	}
	for _, path := range append(others, rails...) {
		if err := MoveDurably(path, h.Path(strings.TrimPrefix(path, staged))); err != nil {
			return err
		}
	}
	return os.RemoveAll(staged)
}
