package logindex_test

import (
	"context"
	"iter"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
)

// timingOut ends every read after three events. Each tenth event is rare.
type timingOut struct{ eventstore.Store }

func (timingOut) ReadAll(_ context.Context, after eventstore.Position, f eventstore.Filter, _ int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for at := after + 1; at <= after+3; at++ {
			e := eventstore.Recorded{Position: at}
			if at%10 == 0 {
				e.Type = "rare"
			}
			matches := len(f.Types) == 0 || slices.Contains(f.Types, e.Type)
			if matches && !yield(e, nil) {
				return
			}
		}
		yield(eventstore.Recorded{}, context.DeadlineExceeded)
	}
}

func TestContinueKeepsItsProgressBetweenRareEvents(t *testing.T) {
	var read eventstore.Position
	var found []eventstore.Position
	for range 8 {
		for e, err := range logindex.Continue(t.Context(), timingOut{}, &read, []string{"rare"}) {
			if err == nil {
				found = append(found, e.Position)
			}
			if len(found) == 1 { // the caller fails, so the event must come again
				break
			}
		}
	}
	if want := []eventstore.Position{10, 10, 20}; !slices.Equal(found, want) {
		t.Errorf("found %v, want %v", found, want)
	}
}
