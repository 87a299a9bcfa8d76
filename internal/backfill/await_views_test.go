package backfill

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// slowBooks advance by one event within each time limit, up to stop.
type slowBooks struct {
	Books
	at, stop eventstore.Position
}

func (b *slowBooks) CaughtUp(_ context.Context, wanted eventstore.Position) error {
	b.at = min(b.at+1, b.stop)
	if b.at == wanted {
		return nil
	}
	return &projections.Lag{View: "records", Position: b.at, Wanted: wanted, Cause: context.DeadlineExceeded}
}

func TestViewsAreAwaitedWhileTheyAdvance(t *testing.T) {
	if err := awaitViews(t.Context(), &slowBooks{stop: 5}, 5); err != nil {
		t.Errorf("a slow view: %v", err)
	}
	if awaitViews(t.Context(), &slowBooks{stop: 4}, 5) == nil {
		t.Error("a view that stands still has caught up")
	}
}
