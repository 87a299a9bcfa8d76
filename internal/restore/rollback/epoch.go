package rollback

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/level"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node/live"
)

// StartEpoch starts an epoch in a log that was just restored, and records it in the data directory.
func StartEpoch(ctx context.Context, h datadir.Home, store eventstore.Store, now time.Time) error {
	last, err := eventstore.Last(ctx, store)
	if err != nil {
		return err
	}
	if err := AppendEpoch(ctx, store, rand.Text(), domain.EpochRestored, &last, now); err != nil {
		return err
	}
	log, err := lossguard.Identify(ctx, store)
	if err != nil {
		return err
	}
	return lossguard.SaveMark(h.History(), log)
}

// AppendEpoch appends EpochStarted; common is the last event that survived. It bypasses the
// ledger, because a restore may lack the secrets that open one.
func AppendEpoch(ctx context.Context, store eventstore.Store, id string, cause domain.EpochCause, common *eventstore.Recorded, now time.Time) error {
	head, err := store.Head(ctx, domain.EpochStream)
	if err != nil {
		return err
	}
	meta := domain.Meta{Key: "epoch:" + id, Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: now.UTC()}
	s, err := domain.Encode(domain.EpochStarted{Epoch: id, Cause: cause, Common: int64(common.Position), CommonEvent: common.ID.String()}, meta, 0, 1)
	if err != nil {
		return err
	}
	e := eventstore.Event{
		ID: uuid.NewSHA1(uuid.NameSpaceOID, []byte(meta.Key)), Type: s.Type, Version: s.Version, RecordedAt: now.UTC().Round(0), Data: s.Data, Meta: s.Meta,
	}
	if _, err := store.Append(ctx, eventstore.Write{Stream: domain.EpochStream, Expect: eventstore.At(head), Events: []eventstore.Event{e}}); err != nil {
		return fmt.Errorf("start a new epoch: %w", err)
	}
	return nil
}

// StartRecovery puts a ledger that went back in time into recovery mode, and reports whether it did:
// a ledger without a real provider or a bucket, in its log or in the settings of one of the directories, has
// nothing to protect. No node may have the store open.
func StartRecovery(ctx context.Context, store eventstore.Store, c domain.StartRecovery, now time.Time, settings ...datadir.Home) (started bool, err error) {
	hasBucket := slices.ContainsFunc(settings, func(h datadir.Home) bool {
		all, err := connection.GroupNamed(connection.Backup).Read(string(h))
		return len(all) > 0 || err != nil
	})
	if live, err := live.HasProviders(ctx, store, settings); err != nil || !live && !hasBucket {
		return false, err
	}
	meta := domain.Meta{ID: uuid.New(), Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: now, RecordedAt: now.UTC()}
	meta.Key = "start:" + meta.ID.String()
	events, meta, err := domain.Decide(domain.NewMerchant(""), c, meta, nil)
	if err != nil {
		return false, err
	}
	stored, err := domain.Encode(events[0], meta, 0, 1)
	if err != nil {
		return false, err
	}
	head, err := store.Head(ctx, domain.RecoveryStream)
	if err == nil {
		_, err = store.Append(ctx, eventstore.Write{Stream: domain.RecoveryStream, Expect: eventstore.At(head), Events: []eventstore.Event{{
			ID: meta.ID, Type: stored.Type, Version: stored.Version, RecordedAt: meta.RecordedAt, Data: stored.Data, Meta: stored.Meta,
		}}})
	}
	if err == nil { // the oldest releases would ignore the mode
		_, err = level.Raise(ctx, store, now)
	}
	if err != nil {
		return false, fmt.Errorf("start recovery mode: %w", err)
	}
	return true, nil
}
