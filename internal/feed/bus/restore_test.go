package bus_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/epochs/epochstest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
)

// The feed of a restored log continues after the last common event, and each message says so.
func TestFeedAfterRestore(t *testing.T) {
	t.Parallel()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	server, err := embedded.Start(embedded.Options{Dir: t.TempDir(), Stream: bus.Stream})
	must(err)
	defer server.Close()
	original, restored, other := newStore(t), newStore(t), newStore(t)
	must(errors.Join(write(original, "m1", 1), write(original, "m1", 2), write(other, "m1", 1)))
	f, stop := run(t, bus.Options{Store: original, Dial: server.Dial, Keeper: &follow.Memory{}})
	reaches(t, f, original)
	stop()

	later := time.Date(2026, 12, 2, 0, 0, 0, 0, time.UTC)
	epochstest.Start(t, other, "e1", domain.EpochRestored, 1, later)
	f, stop = run(t, bus.Options{Store: other, Dial: server.Dial, Keeper: &follow.Memory{}})
	poll.For(t, func() error {
		if err := f.Stopped(); !errors.Is(err, bus.ErrForeign) {
			return fmt.Errorf("the feed of another restored ledger: %v", err)
		}
		return nil
	})
	stop()

	// The second event is lost, and retried with its ID.
	for at := range eventstore.Position(2) {
		e, err := eventstore.EventAt(t.Context(), original, at+1)
		must(err)
		if at == 1 {
			epochstest.Start(t, restored, "e1", domain.EpochRestored, 1, later)
			e.RecordedAt = later
		}
		_, err = restored.Append(t.Context(), eventstore.Write{Stream: e.Stream, Expect: eventstore.At(e.Revision - 1), Events: []eventstore.Event{e.Event}})
		must(err)
	}
	f, _ = run(t, bus.Options{Store: restored, Dial: server.Dial, Keeper: &follow.Memory{}})
	reaches(t, f, restored)
	conn := connect(t, server.Dial)
	if got, _ := consume(t, conn); !slices.Equal(got, slices.Concat(logged(t, original), logged(t, restored)[1:])) {
		t.Errorf("the stream has %v", got)
	}
	js, err := jetstream.New(conn)
	must(err)
	s, err := js.Stream(t.Context(), bus.Stream)
	must(err)
	for seq, want := range map[uint64]string{2: "/", 3: "e1/1", 4: "e1/1"} {
		m, err := s.GetMsg(t.Context(), seq)
		must(err)
		if got := m.Header.Get("Ledger-Epoch") + "/" + m.Header.Get("Ledger-Last-Common-Position"); got != want {
			t.Errorf("message %d has the epoch and position %q, want %q", seq, got, want)
		}
	}
}
