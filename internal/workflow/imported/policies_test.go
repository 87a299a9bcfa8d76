package imported

import (
	"maps"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/projtest"
)

func TestReadProgress(t *testing.T) {
	const early, half, whole, edited = PolicyPrefix + "00000000000a", PolicyPrefix + "00000000000b", PolicyPrefix + "00000000000c", PolicyPrefix + "00000000000d"
	log, at := projtest.NewLog(), time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	for i, step := range []struct {
		key string
		e   domain.Event
	}{
		{KeyPrefix, domain.PolicyPublished{Name: early, Version: 1}},
		{"k", domain.NewerReleaseRequired{Level: limitLevel}},
		{KeyPrefix, domain.PolicyPublished{Name: half, Version: 1}},
		{KeyPrefix, domain.PolicyPublished{Name: whole, Version: 2}},
		{"k", domain.PolicyPublished{Name: edited, Version: 3}},
		{"k", domain.PolicyPublished{Name: "standard", Version: 1}},
	} {
		meta := domain.Meta{ID: uuid.New(), Key: step.key, Actor: platform, EffectiveAt: at, RecordedAt: at}
		s, err := domain.Encode(step.e, meta, 0, 1)
		if err == nil {
			stored := eventstore.Event{ID: meta.EventID(0), Type: s.Type, Version: s.Version, RecordedAt: at, Data: s.Data, Meta: s.Meta}
			_, err = log.Append(t.Context(), eventstore.Write{Stream: domain.PlatformStream, Expect: eventstore.At(int64(i - 1)), Events: []eventstore.Event{stored}})
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	got, err := ReadProgress(t.Context(), log)
	if want := (map[string]Progress{early: Finished, half: Unfinished, whole: Finished, edited: Edited}); err != nil || !maps.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}
