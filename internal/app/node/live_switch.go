package node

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

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/vfs"
	"github.com/amends-ledger/amends/webhooks"
)

// Going live replaces a sandbox's log with one that has only the set-up. The new log is built in
// goingLiveDir+".new", and renaming that directory is the commit. Before it the sandbox is
// untouched; after it, whoever opens the ledger first completes the switch.
const (
	goingLiveDir = "going-live"
	archiveDir   = "archive"
)

// Obstacle is why the ledger cannot go live now, as in types.GoingLive; "" if it can.
func (l *liveState) Obstacle(ctx context.Context, h Home, shared bool) (string, error) {
	if err := l.refresh(ctx); err != nil {
		return "", err
	}
	l.mu.RLock()
	live := len(l.known.rails) > 0
	l.mu.RUnlock()
	_, local := l.store.(*segment.Log)
	switch {
	case live:
		return types.LiveAlready, nil
	case !local || shared:
		return types.LiveCluster, nil
	case exists(h.Path("logins")):
		return types.LiveDemo, nil
	}
	staged, err := connection.Read(h.Staged().Connections())
	written, unreadable := connection.Read(h.Connections())
	switch {
	case err != nil || unreadable != nil:
		return "", errors.Join(err, unreadable)
	case !slices.ContainsFunc(append(staged, written...), func(c connection.Connection) bool { return !c.Closed }):
		return types.LiveNoRail, nil
	case !exists(h.Staged().Texting()) && !exists(h.Texting()):
		return types.LiveNoSMS, nil
	}
	return "", nil
}

// exists is false only if the path is known to be absent, so that other errors surface at its use.
func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// GoLive replaces the sandbox with a live ledger that has its set-up. No node may have it open.
func (h Home) GoLive(ctx context.Context) error {
	if err := h.withLog(ctx, func(log eventstore.Store) error { return h.prepareLive(ctx, log) }); err != nil {
		return fmt.Errorf("go live: %w", err)
	}
	return h.withLog(ctx, func(eventstore.Store) error { return nil }) // opening completes the switch
}

// prepareLive builds the live ledger's log, checkpoint and secrets, and commits to them.
func (h Home) prepareLive(ctx context.Context, sandbox eventstore.Store) (err error) {
	var recorded providers
	if _, err := recorded.readRecorded(ctx, sandbox, 0); err != nil {
		return err
	}
	if len(recorded.rails) > 0 {
		return errors.New("the ledger is already live")
	}
	draft := h.Path(goingLiveDir + ".new")
	if err := os.RemoveAll(draft); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(draft)) }()
	next := Home(filepath.Join(draft, "next"))
	if err := errors.Join(vfs.OS.MkdirAll(next.Checkpoints()), os.Chmod(draft, 0o700)); err != nil {
		return err
	}
	if err := h.buildLive(ctx, sandbox, next); err != nil {
		return err
	}
	return moveDurably(draft, h.Path(goingLiveDir))
}

func (h Home) buildLive(ctx context.Context, sandbox eventstore.Store, next Home) (err error) {
	secrets, err := h.ReadSecrets()
	if err == nil {
		secrets, err = secrets.Live()
	}
	if err != nil {
		return err
	}
	had, err := h.ReadHad()
	if err != nil {
		return err
	}
	log, err := segment.Open(ctx, segment.Options{Dir: next.Log()})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	if err := copySetUp(ctx, sandbox, log); err != nil {
		return fmt.Errorf("copy the set-up: %w", err)
	}
	signer, err := next.SignWith(ctx, log, secrets)
	if err != nil {
		return err
	}
	_, err = signer.Sign(ctx)
	return errors.Join(err, signer.Leave(), safefile.Write(vfs.OS, next.HadPath(), had.encode()), next.writeSecrets(secrets))
}

// finishGoingLive completes a switch that was committed. Every step can be repeated after a crash.
func (h Home) finishGoingLive(ctx context.Context) error {
	dir := h.Path(goingLiveDir)
	if _, err := os.Stat(dir); err != nil {
		return nil // an unreadable data directory is reported by what opens it
	}
	for _, name := range []string{dir, h.Log()} {
		if !exists(name) {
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
	for _, step := range h.liveSteps(ctx) {
		if err := step(); err != nil {
			return fmt.Errorf("finish going live: %w", err)
		}
	}
	return nil
}

// liveSteps take the sandbox's log away first and put the new one in place last, so that not even an
// earlier release can open the sandbox's money together with a real rail.
func (h Home) liveSteps(ctx context.Context) []func() error {
	old := Home(h.Path(goingLiveDir))
	next := Home(old.Path("next"))
	last := []func() error{
		func() error { return os.RemoveAll(string(next)) },
		func() error {
			return moveDurably(string(old), filepath.Join(h.Path(archiveDir), "sandbox-"+time.Now().UTC().Format("20060102T150405Z")))
		},
	}
	if !exists(next.Log()) {
		return last
	}
	return append([]func() error{
		func() error { return moveDurably(h.Log(), old.Log()) },
		func() error {
			if !exists(next.Checkpoints()) {
				return nil
			}
			return moveDurably(h.Checkpoints(), old.Checkpoints())
		},
		func() error { return moveDurably(next.Checkpoints(), h.Checkpoints()) },
		func() error { return moveDurably(next.SecretsFile(), h.SecretsFile()) },
		h.removeSandboxParts,
		func() error { return h.removeSampleOrders(ctx) },
		func() error { return h.rewindWebhooksTo(ctx, next) },
		h.applyStaged,
		func() error { return moveDurably(next.Log(), h.Log()) },
	}, last...)
}

// moveDurably renames a file or a directory, unless it has gone already.
func moveDurably(from, to string) error {
	if !exists(from) {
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
	const rel = Home("")
	ofSandbox := []string{
		rel.Cursors(), rel.Sandbox(), rel.AttachmentsFile(), rel.StatementFiles(), rel.ClockFile(), positionsFolder, "exports", lastBackupFile, continuousBackupFile,
	}
	for _, p := range h.Parts() {
		if p.Class == Derived {
			ofSandbox = append(ofSandbox, p.top())
		}
	}
	for _, name := range ofSandbox {
		for _, suffix := range beside {
			if err := os.RemoveAll(h.Path(name + suffix)); err != nil {
				return err
			}
		}
	}
	return vfs.SyncDir(string(h))
}

func (h Home) removeSampleOrders(ctx context.Context) error {
	if none, err := Emptied(h.OrdersFile()); err != nil || none {
		return err
	}
	db, err := lite.OpenDB(h.OrdersFile(), lite.ReadWrite)
	if err != nil {
		return err
	}
	_, err = db.ExecContext(ctx, `DELETE FROM orders WHERE order_no GLOB ?`, sampleOrderPrefix+"?")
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

// applyStaged moves the staged connections into place.
func (h Home) applyStaged() error {
	staged := string(h.Staged())
	if !exists(staged) {
		return nil
	}
	err := filepath.WalkDir(staged, func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".yaml" {
			return err
		}
		return moveDurably(path, h.Path(strings.TrimPrefix(path, staged)))
	})
	if err != nil {
		return err
	}
	return os.RemoveAll(staged)
}
