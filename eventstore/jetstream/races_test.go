package jetstream

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

func TestBackoffGrowsToItsLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &Store{life: distant.NewLife()}
		for i, ms := range []time.Duration{0, 5, 8, 16, 32, 64, 64} {
			start, most := time.Now(), ms*time.Millisecond
			s.backOff(t.Context(), "a")
			if got := time.Since(start); got < most/2 || got > most {
				t.Errorf("loss %d: paused %v, want %v to %v", i+1, got, most/2, most)
			}
		}
	})
}

func TestLossesAreCountedUntilAWin(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	winner, loser := mustOpen(t, url), mustOpen(t, url)
	if _, err := loser.Append(t.Context(), write("a", -1, 1)); err != nil {
		t.Fatal(err)
	}
	for n := range byte(3) {
		if _, err := winner.Append(t.Context(), write("a", int64(n), 10+n)); err != nil {
			t.Fatal(err)
		}
		var conflict *eventstore.Conflict
		if _, err := loser.Append(t.Context(), write("a", int64(n), 20+n)); !errors.As(err, &conflict) {
			t.Fatalf("got %v, want a conflict", err)
		}
	}
	if got := loser.races.losses["a"]; got != 3 {
		t.Errorf("%d losses, want 3", got)
	}
	if _, err := loser.Append(t.Context(), write("a", 3, 30)); err != nil || len(loser.races.losses) > 0 {
		t.Errorf("after a win: %v, losses %v", err, loser.races.losses)
	}
}
