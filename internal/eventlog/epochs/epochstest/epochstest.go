// Package epochstest gives a log a restore, for tests of its consumers.
package epochstest

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Start appends the event that starts an epoch after the event at common.
func Start(t testing.TB, store eventstore.Store, id string, cause domain.EpochCause, common eventstore.Position, at time.Time) {
	t.Helper()
	last, err := eventstore.EventAt(t.Context(), store, common)
	if err != nil {
		t.Fatal(err)
	}
	started := domain.EpochStarted{Epoch: id, Cause: cause, Common: int64(common), CommonEvent: last.ID.String()}
	s, err := domain.Encode(started, domain.Meta{Key: id, Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: at}, 0, 1)
	if err != nil {
		t.Fatal(err)
	}
	e := eventstore.Event{ID: uuid.New(), Type: s.Type, Version: s.Version, RecordedAt: at.UTC().Round(0), Data: s.Data, Meta: s.Meta}
	if _, err := store.Append(t.Context(), eventstore.Write{Stream: domain.EpochStream, Expect: eventstore.Expect{Kind: eventstore.Any}, Events: []eventstore.Event{e}}); err != nil {
		t.Fatal(err)
	}
}
