package node

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/level"
	"github.com/amends-ledger/amends/internal/clock"
)

// RecoveryNotice describes recovery mode to an operator.
const RecoveryNotice = "the ledger is in recovery mode and sends nothing: run amends recover, then amends recover --resume"

// resumePoll is how soon the waiting components start after the ledger was resumed.
const resumePoll = 200 * time.Millisecond

// StartRecovery puts a ledger that went back in time into recovery mode, and reports whether it did:
// a ledger without a real provider, in its log or in the settings of one of the directories, has
// nothing to protect. No node may have the store open. since is the time of the last surviving event.
func StartRecovery(ctx context.Context, store eventstore.Store, since, now time.Time, settings ...Home) (started bool, err error) {
	if live, err := isLive(ctx, store, settings); err != nil || !live {
		return false, err
	}
	meta := domain.Meta{ID: uuid.New(), Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: now, RecordedAt: now.UTC()}
	meta.Key = "start:" + meta.ID.String()
	events, meta, err := domain.Decide(domain.NewMerchant(""), domain.StartRecovery{Since: since}, meta, nil)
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

func isLive(ctx context.Context, store eventstore.Store, settings []Home) (bool, error) {
	var known providers
	if next, err := known.readRecorded(ctx, store, 0); err != nil || next > 0 {
		return next > 0, err
	}
	for _, h := range settings {
		rails, railsErr := connection.Read(h.Connections())
		sender, smsErr := connection.ReadSender(h.Texting())
		if len(rails) > 0 || sender != nil || railsErr != nil || smsErr != nil { // unreadable settings are a provider's too
			return true, nil
		}
	}
	err := known.readHistory(ctx, store, &providers{}) // earlier releases did not record going live
	return !known.empty(), err
}

// AfterRecovery delays a component that sends something, or that acts on the passing of time, until
// the ledger is not in recovery mode.
func (m *Node) AfterRecovery(run func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		for {
			if state, err := m.Ledger.Recovery(ctx); err == nil && !state.Active {
				return run(ctx)
			}
			if err := clock.Sleep(ctx, resumePoll); err != nil {
				return err
			}
		}
	}
}

// announceRecovery warns the operator of a service that starts in recovery mode.
func (m *Node) announceRecovery(ctx context.Context, serves bool) error {
	state, err := m.Ledger.Recovery(ctx)
	if err == nil && state.Active && serves {
		slog.Warn(RecoveryNotice)
	}
	return err
}

const recoveryFile = "recovery.json"

// RecoveryProgress stores what amends recover has shown and established so far.
func (h Home) RecoveryProgress() follow.Keeper { return plainFile(h.Path(recoveryFile)) }

const erasureCursor = "erasure"

// LastErasure is api.Options.LastErasure. It is a file on every node, because the shared database
// may be restored together with its vault.
func (h Home) LastErasure() follow.Keeper { return h.cursor(erasureCursor) }

// RevokeRestoredTokens revokes the tokens from before the latest recovery. The key ring may have been
// put back after the restore, or be in a database, so every start of a service does this.
func (m *Node) RevokeRestoredTokens(ctx context.Context, ring *identity.Ring) error {
	state, err := m.Ledger.Recovery(ctx)
	if err != nil || state.StartedAt.IsZero() {
		return err
	}
	// Token times are whole seconds, and one issued right after the restore must stay valid.
	return ring.RevokeUpTo(ctx, state.StartedAt.Add(-time.Second))
}
