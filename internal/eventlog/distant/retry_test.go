package distant

import (
	"testing"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
)

// A stream that is forgotten while it is read is read again: a retry must not be taken for
// something new.
func TestFindReadsWhatWasForgotten(t *testing.T) {
	events := make([]eventstore.Event, 5)
	for i := range events {
		events[i].ID = uuid.New()
	}
	x, reads := NewIDs(), 0
	read := func(from int64) Reading {
		return func(each func(eventstore.Recorded) bool) error {
			if reads++; reads == 1 {
				delete(x.of, "s") // as others with very many ids do
			}
			for i := from; i < int64(len(events)); i++ {
				each(eventstore.Recorded{Event: events[i], Revision: i})
			}
			return nil
		}
	}
	for _, tt := range []struct {
		events []eventstore.Event
		want   int64
	}{{events[3:], 3}, {[]eventstore.Event{{ID: uuid.New()}}, NotThere}, {[]eventstore.Event{{ID: uuid.New()}, events[1]}, Scattered}} {
		if at, err := x.Find(&eventstore.Write{Stream: "s", Events: tt.events}, 4, read); err != nil || at != tt.want {
			t.Errorf("found at %d, %v; want %d", at, err, tt.want)
		}
	}
	if reads != 2 {
		t.Errorf("%d reads, want 2", reads)
	}
}
