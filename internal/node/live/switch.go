package live

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/cluster/level"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Obstacle is why the ledger cannot go live now, as in types.GoingLive; "" if it can.
func (l *State) Obstacle(ctx context.Context, h datadir.Home, shared bool, short Shortcuts) (string, error) {
	if err := l.Refresh(ctx); err != nil {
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
	case datadir.PathExists(h.Path("logins")):
		return types.LiveDemo, nil
	}
	if imported, err := hasImport(ctx, l.store, short); err != nil {
		return "", err
	} else if imported {
		return types.LiveBackfilled, nil
	}
	staged, err := connection.Read(h.Staged().Connections())
	written, unreadable := connection.Read(h.Connections())
	switch {
	case err != nil || unreadable != nil:
		return "", errors.Join(err, unreadable)
	case !slices.ContainsFunc(append(staged, written...), func(c connection.Connection) bool { return !c.Closed }):
		return types.LiveNoRail, nil
	case !datadir.PathExists(h.Staged().Texting()) && !datadir.PathExists(h.Texting()):
		return types.LiveNoSMS, nil
	}
	return "", nil
}

// Switch replaces the sandbox with a live ledger that has its set-up. No node may have it open.
func Switch(ctx context.Context, h datadir.Home, now time.Time) error {
	if err := h.WithLog(ctx, func(log eventstore.Store) error { return Prepare(ctx, h, log, now) }); err != nil {
		return fmt.Errorf("go live: %w", err)
	}
	return h.WithLog(ctx, func(eventstore.Store) error { return nil }) // opening completes the switch
}

// Prepare builds the live ledger's log, checkpoint and secrets, and commits to them.
func Prepare(ctx context.Context, h datadir.Home, sandbox eventstore.Store, now time.Time) (err error) {
	var recorded providers
	if _, err := recorded.readRecorded(ctx, sandbox, 0); err != nil {
		return err
	}
	if len(recorded.rails) > 0 {
		return errors.New("the ledger is already live")
	}
	draft := h.Path(datadir.GoingLiveDir + ".new")
	if err := os.RemoveAll(draft); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(draft)) }()
	next := datadir.Home(filepath.Join(draft, "next"))
	if err := errors.Join(vfs.OS.MkdirAll(next.Checkpoints()), os.Chmod(draft, 0o700)); err != nil {
		return err
	}
	if err := buildLive(ctx, h, sandbox, next, now); err != nil {
		return err
	}
	return datadir.MoveDurably(draft, h.Path(datadir.GoingLiveDir))
}

func buildLive(ctx context.Context, h datadir.Home, sandbox eventstore.Store, next datadir.Home, now time.Time) (err error) {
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
	if err := recordSwitch(ctx, sandbox, log, secrets, now.UTC().Round(0)); err != nil {
		return fmt.Errorf("record the switch: %w", err)
	}
	signer, err := next.SignWith(ctx, log, secrets)
	if err != nil {
		return err
	}
	_, err = signer.Sign(ctx)
	return errors.Join(err, signer.Leave(), safefile.Write(vfs.OS, next.HadPath(), had.Encode()), next.WriteSecrets(secrets))
}

// recordSwitch gives the new log its identity, and shuts out the releases that would ignore it.
func recordSwitch(ctx context.Context, sandbox, log eventstore.Store, secrets datadir.Secrets, now time.Time) error {
	key, err := secrets.SigningKey()
	if err != nil {
		return err
	}
	end, err := sandbox.Tail(ctx)
	if err != nil {
		return err
	}
	replaced := domain.SandboxReplaced{Ledger: key.Public.Origin(), Epoch: rand.Text(), CommonEvent: uuid.Nil.String(), SandboxEnd: int64(end)}
	for kept, err := range log.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		was, unreadable := eventstore.EventAt(ctx, sandbox, kept.Position)
		if err := errors.Join(err, unreadable); err != nil {
			return err
		}
		if was.ID != kept.ID {
			break
		}
		replaced.Common, replaced.CommonEvent = int64(kept.Position), kept.ID.String()
	}
	stored, err := domain.Encode(replaced, domain.Meta{Key: "epoch:" + replaced.Epoch, Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: now}, 0, 1)
	if err != nil {
		return err
	}
	event := eventstore.Event{ID: uuid.New(), Type: stored.Type, Version: stored.Version, RecordedAt: now, Data: stored.Data, Meta: stored.Meta}
	if _, err := log.Append(ctx, eventstore.Write{Stream: domain.LiveStream, Expect: eventstore.Expect{Kind: eventstore.Any}, Events: []eventstore.Event{event}}); err != nil {
		return err
	}
	_, err = level.Raise(ctx, log, now)
	return err
}
