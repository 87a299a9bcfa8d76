package projections

import (
	"errors"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
)

func TestRecentEventsAreNeverIncomplete(t *testing.T) {
	var recent recentEvents
	check := func(position eventstore.Position, want ...eventstore.Position) <-chan struct{} {
		t.Helper()
		var got []eventstore.Position
		retry := recent.visit(position, func(e *Event) bool {
			got = append(got, e.Position)
			return true
		})
		if !slices.Equal(got, want) {
			t.Errorf("a reader of position %d gets %v, want %v", position, got, want)
		}
		return retry
	}
	recent.add(&Event{Position: 1})
	retry := check(2)
	recent.add(&Event{Position: 2})
	select {
	case <-retry:
	default:
		t.Error("the reader was not woken")
	}
	check(2, 2, 1)

	recent.add(&Event{Position: 3, fault: errors.New("cannot be decoded")})
	check(3)
	recent.add(&Event{Position: 4})
	check(4, 4)
}
